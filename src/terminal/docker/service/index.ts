import type { Service, ServiceSpec } from '../../../api';
import { parseGoUint } from '../../../formats/go-numbers';
import { pinImage, withTag } from '../../../stack/deploy/image';
import { terminatedReason } from '../../host-process';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import type { Cli, Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import type { FlagValues } from '../flags/flag-values';
import { requireNameOrId } from '../names';
import { serviceAuth } from '../system/registry';
import { commandLine, usageLine } from '../usage';
import { inspectService } from './inspect';
import { list, ps } from './list';
import { logs } from './logs';
import { serviceSpec } from './spec';
import { updatedSpec } from './update-spec';
import { waitOnService } from './wait';

/**
 * Adds the default tag to a spec's image and, if `ask` is set, pins its digest from the registry. Pinning may return a
 * warning.
 */
async function withImage(api: Api, spec: ServiceSpec, ask: boolean, auth?: string) {
  if (!ask) return { spec: withTag(spec), warnings: [] };
  const pinned = await pinImage(api.engine, spec, auth);
  return { spec: pinned.spec, warnings: pinned.warning === undefined ? [] : [pinned.warning] };
}

/** Returns the registry credentials that nodes need for a private image, if `--with-registry-auth` is set. */
async function authOf(cli: Cli, flags: FlagValues, spec: ServiceSpec): Promise<string | undefined> {
  const image = spec.TaskTemplate.ContainerSpec?.Image;
  return flags.is('with-registry-auth') && image ? serviceAuth(cli, await cli.settings(), image) : undefined;
}

function authHeader(auth: string | undefined): Readonly<Record<string, string>> {
  return auth === undefined ? {} : { 'X-Registry-Auth': auth };
}

function warnAll(cli: Cli, warnings: readonly string[] | null | undefined): void {
  for (const warning of warnings ?? []) cli.error(`${warning}\n`);
}

const create: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const wanted = await serviceSpec(cli, api, flags, operands);
  const auth = await authOf(cli, flags, wanted);
  const { spec, warnings } = await withImage(api, wanted, !flags.is('no-resolve-image'), auth);
  const made = await api.post<{ ID: string; Warnings?: string[] | null }>('/services/create', {
    headers: authHeader(auth),
    body: spec,
  });
  warnAll(cli, [...(made.Warnings ?? []), ...warnings]);
  cli.out(`${made.ID}\n`);
  if (!flags.is('detach')) await waitOnService(cli, made.ID, flags.is('quiet'));
  return 0;
};

/**
 * Sends a service's new spec and returns the engine's warnings. The engine refuses it if the service has changed since
 * it was read (API-116).
 */
async function send(
  api: Api,
  service: Service,
  spec: ServiceSpec,
  { rollback = false, auth }: { readonly rollback?: boolean; readonly auth?: string | undefined } = {},
): Promise<string[]> {
  // Without new registry credentials, the service keeps its current ones.
  const registryAuthFrom = auth === undefined ? 'spec' : undefined;
  const query = { version: service.Version.Index, registryAuthFrom, ...(rollback && { rollback: 'previous' }) };
  const path = `/services/${encodePathSegment(service.ID)}/update`;
  return (
    (await api.post<{ Warnings?: string[] | null }>(path, { query, headers: authHeader(auth), body: spec })).Warnings ??
    []
  );
}

const update: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const id = operands[0]!;
  const service = await api.get<Service>(`/services/${encodePathSegment(requireNameOrId('service', id))}`);
  const rollback = flags.is('rollback');
  if (rollback && flags.names().some((name) => !['rollback', 'detach', 'quiet'].includes(name))) {
    throw new CliError('other flags may not be combined with --rollback');
  }
  const wanted = await updatedSpec(api, flags, service.Spec);
  // CLI 29 doesn't pin a digest on update, so a tag that now points to another image starts no new task.
  const ask = flags.changed('image') && !flags.is('no-resolve-image') && !(await cli.isNewer());
  const auth = await authOf(cli, flags, wanted);
  const { spec, warnings } = await withImage(api, wanted, ask, auth);
  warnAll(cli, [...(await send(api, service, spec, { rollback, auth })), ...warnings]);
  cli.out(`${id}\n`);
  if (!flags.is('detach')) await waitOnService(cli, id, flags.is('quiet'));
  return 0;
};

const rollback: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  const id = operands[0]!;
  const service = await api.get<Service>(`/services/${encodePathSegment(requireNameOrId('service', id))}`);
  warnAll(cli, await send(api, service, service.Spec, { rollback: true }));
  cli.out(`${id}\n`);
  if (!flags.is('detach')) await waitOnService(cli, id, flags.is('quiet'));
  return 0;
};

const remove: Handler = async ({ cli, operands }) => {
  const api = await cli.api();
  return forEachCollectingErrors(operands, async (id) => {
    await api.delete(`/services/${encodePathSegment(requireNameOrId('service', id))}`);
    cli.out(`${id}\n`);
  });
};

const scale: Handler = async ({ cli, command, flags, operands }) => {
  const pairs = operands.map((operand) => {
    const [, id, count] = /^([^=]+)=(.+)$/s.exec(operand) ?? [];
    if (id !== undefined && count !== undefined) return [id, count] as const;
    const help = `See '${commandLine(command)} --help'.\n\nUsage:  ${usageLine(command)}\n\n${command.short}`;
    throw new CliError(`invalid scale specifier '${operand}'.\n${help}`);
  });
  const api = await cli.api();
  const errors: string[] = [];
  const scaled: string[] = [];
  const tried = async (id: string, act: () => Promise<void>) => {
    try {
      await act();
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push(`${id}: ${error.message}`);
    }
  };
  for (const [id, count] of pairs) {
    await tried(id, async () => {
      const replicas = replicasOf(count);
      const service = await api.get<Service>(`/services/${encodePathSegment(id)}`);
      warnAll(cli, await send(api, service, { ...service.Spec, Mode: scaledMode(service, replicas) }));
      cli.out(`${id} scaled to ${replicas}\n`);
      scaled.push(id);
    });
  }
  // Only `service scale` reports SIGTERM as an error, once for each service that it hasn't finished waiting for.
  const waited = (id: string) =>
    waitOnService(cli, id, false).finally(() => {
      if (cli.process.signal.reason === terminatedReason) throw new CliError('context canceled');
    });
  if (!flags.is('detach')) for (const id of scaled) await tried(id, () => waited(id));
  if (errors.length > 0) throw new CliError(errors.join('\n'));
  return 0;
};

function replicasOf(text: string): number {
  try {
    return parseGoUint(text, 64, true);
  } catch (error) {
    throw new CliError(`invalid replicas value ${text}: ${(error as Error).message}`);
  }
}

function scaledMode({ Spec: { Mode } }: Service, replicas: number): ServiceSpec['Mode'] {
  if (Mode?.Replicated) return { Replicated: { Replicas: replicas } };
  if (Mode?.ReplicatedJob) return { ReplicatedJob: { ...Mode.ReplicatedJob, TotalCompletions: replicas } };
  throw new CliError('scale can only be used with replicated or replicated-job mode');
}

export const serviceHandlers: Handlers = {
  'service create': create,
  'service update': update,
  'service rollback': rollback,
  'service rm': remove,
  'service scale': scale,
  'service ls': list,
  'service ps': ps,
  'service inspect': inspectService,
  'service logs': logs,
};
