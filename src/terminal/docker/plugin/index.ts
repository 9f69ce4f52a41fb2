import { compareNatural } from '../../../formats/natural';
import { ellipsis } from '../../../formats/width';
import type { Api } from '../api';
import { encodePathSegment } from '../api';
import type { Handler, Handlers } from '../cli';
import { forEachCollectingErrors } from '../each';
import { CliError } from '../errors';
import { parseImageOperand } from '../image/names';
import { inspectAll } from '../inspect';
import type { Listing } from '../listing';
import { chosenFormat, expandFormat, printRows } from '../listing';
import { showMessages } from '../messages';
import { requireNameOrId } from '../names';
import { confirmed } from '../prompt';
import { registryAuth } from '../system/registry';
import { toGoValue } from '../types/schema';

interface Plugin {
  readonly Id?: string;
  readonly Name: string;
  readonly Enabled: boolean;
  readonly PluginReference?: string;
  readonly Config: { readonly Description: string };
}

const listing: Listing = {
  type: '*plugin.pluginContext',
  headers: { ID: 'ID', Name: 'NAME', Description: 'DESCRIPTION', Enabled: 'ENABLED', PluginReference: 'IMAGE' },
  table: '{{.ID}}\t{{.Name}}\t{{.Description}}\t{{.Enabled}}',
  raw: 'plugin_id: {{.ID}}\\nname: {{.Name}}\\ndescription: {{.Description}}\\nenabled: {{.Enabled}}\\n',
  rawQuiet: 'plugin_id: {{.ID}}',
};

const pathOf = (name: string) => `/plugins/${encodePathSegment(requireNameOrId('plugin', name))}`;

const list: Handler = async ({ cli, flags }) => {
  const plugins = await (await cli.api()).get<Plugin[]>('/plugins', { filters: flags.filters() });
  const truncate = !flags.is('no-trunc');
  const rows = [...plugins]
    .sort((one, other) => compareNatural(one.Name, other.Name))
    .map(({ Id = '', Name, Enabled, PluginReference = '', Config }) => {
      const text = Config.Description.replace(/[\r\n]/g, '');
      const ID = truncate ? Id.slice(0, 12) : Id;
      return { row: { ID, Name, Description: truncate ? ellipsis(text, 45) : text, Enabled, PluginReference } };
    });
  printRows(
    cli,
    listing,
    expandFormat(listing, await chosenFormat(cli, flags, 'pluginsFormat'), flags.is('quiet')),
    rows,
  );
  return 0;
};

const inspect: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  await inspectAll(cli, operands, flags.text('format'), async (name) => {
    const raw = await api.text(`${pathOf(name)}/json`);
    return { raw, value: toGoValue(JSON.parse(raw), '*types.Plugin') };
  });
  return 0;
};

const enable: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  const timeout = flags.changed('timeout') ? flags.number('timeout') : 30;
  if (timeout < 0) throw new CliError(`negative timeout ${timeout} is invalid`);
  await (await cli.api()).post(`${pathOf(name)}/enable`, { query: { timeout } });
  cli.out(`${name}\n`);
  return 0;
};

const disable: Handler = async ({ cli, flags, operands: [name = ''] }) => {
  await (await cli.api()).post(`${pathOf(name)}/disable`, { query: { force: flags.is('force') } });
  cli.out(`${name}\n`);
  return 0;
};

const remove: Handler = async ({ cli, flags, operands }) => {
  const api = await cli.api();
  return forEachCollectingErrors(operands, async (name) => {
    await api.delete(pathOf(name), { force: flags.is('force') });
    cli.out(`${name}\n`);
  });
};

const set: Handler = async ({ cli, operands: [name = '', ...settings] }) => {
  await (await cli.api()).post(`${pathOf(name)}/set`, { body: settings });
  return 0;
};

interface Privilege {
  readonly Name: string;
  readonly Value: readonly string[] | null;
}

const install: Handler = async ({ cli, flags, operands: [remote = '', ...settings] }) => {
  parseImageOperand(remote);
  const api = await cli.api();
  const headers = { 'X-Registry-Auth': await registryAuth(cli, remote) };
  const privileges = await api.get<Privilege[]>('/plugins/privileges', { remote });
  if (privileges.length > 0 && !flags.is('grant-all-permissions')) {
    cli.out(`Plugin ${JSON.stringify(remote)} is requesting the following privileges:\n`);
    for (const { Name, Value } of privileges) cli.out(` - ${Name}: [${(Value ?? []).join(' ')}]\n`);
    if (!(await confirmed(cli, 'Do you grant the above permissions?'))) {
      throw new CliError(`permission denied while installing plugin ${remote}`);
    }
  }
  const name = flags.text('alias') || remote;
  const query = { remote, name: flags.text('alias') };
  await showMessages(
    await api.stream('POST', '/plugins/pull', { query, headers, body: privileges }),
    cli.process.stdout,
  );
  await finish(api, name, settings, !flags.is('disable'));
  cli.out(`Installed plugin ${remote}\n`);
  return 0;
};

async function finish(api: Api, name: string, settings: readonly string[], enabled: boolean): Promise<void> {
  if (settings.length > 0) await api.post(`${pathOf(name)}/set`, { body: settings });
  if (enabled) await api.post(`${pathOf(name)}/enable`, { query: { timeout: 0 } });
}

const push: Handler = async ({ cli, operands: [name = ''] }) => {
  const { digest } = parseImageOperand(name);
  if (digest) throw new CliError(`invalid name: ${name}`);
  const headers = { 'X-Registry-Auth': await registryAuth(cli, name) };
  const chunks = await (await cli.api()).stream('POST', `${pathOf(name)}/push`, { headers });
  await showMessages(chunks, cli.process.stdout);
  return 0;
};

export const pluginHandlers: Handlers = {
  'plugin ls': list,
  'plugin inspect': inspect,
  'plugin enable': enable,
  'plugin disable': disable,
  'plugin rm': remove,
  'plugin set': set,
  'plugin install': install,
  'plugin push': push,
};
