import type { Service } from '../../../api';
import type { Api } from '../api';
import { DaemonError, encodePathSegment } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import { inspectAll } from '../inspect';
import { requireNameOrId } from '../names';
import { toGoValue } from '../types/schema';
import { prettyService } from './pretty';

export const inspectService: Handler = async ({ cli, flags, operands }) => {
  if (flags.is('pretty') && flags.text('format') !== '') {
    throw new CliError('--format is incompatible with human friendly format');
  }
  const api = await cli.api();
  const configured = (await cli.settings()).serviceInspectFormat;
  const format = flags.is('pretty')
    ? 'pretty'
    : flags.text('format') || (typeof configured === 'string' && configured) || '';
  if (format.startsWith('pretty') && format !== 'pretty') {
    throw new CliError('Cannot supply extra formatting options to the pretty template');
  }
  const find = async (name: string) => {
    try {
      return await api.get<Service>(`/services/${encodePathSegment(requireNameOrId('service', name))}`, {
        insertDefaults: true,
      });
    } catch (error) {
      if (!(error instanceof DaemonError) || error.httpStatus !== 404) throw error;
      throw new CliError(`Error: no such service: ${name}`);
    }
  };
  if (format !== 'pretty') {
    const template = format.replace(/^raw/, '');
    await inspectAll(
      cli,
      operands,
      template,
      async (name) => ({ value: toGoValue(await find(name), 'swarm.Service') }),
      1,
    );
    return 0;
  }
  const texts: string[] = [];
  for (const name of operands) {
    const service = await find(name);
    texts.push(`${prettyService(cli, service, await networkNames(cli, api, service))}\n`);
  }
  cli.out(texts.join(''));
  return 0;
};

/** Returns the names of a service's networks, or their IDs when CLI 29 is imitated. */
async function networkNames(cli: Cli, api: Api, service: Service): Promise<string[]> {
  const targets = (service.Spec.TaskTemplate.Networks ?? []).map(({ Target = '' }) => Target);
  if (targets.length === 0 || (await cli.isNewer())) return targets;
  const names: string[] = [];
  for (const Target of targets) {
    const network = await api
      .get<{ readonly Name: string }>(`/networks/${encodePathSegment(Target)}`, { scope: 'swarm' })
      .catch((error) => {
        if (error instanceof CliError) return undefined;
        throw error;
      });
    names.push(network?.Name ?? Target);
  }
  return names;
}
