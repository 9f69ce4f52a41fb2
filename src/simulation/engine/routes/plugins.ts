import { listFilters } from '../../../api';
import type { Reference } from '../../../formats/reference';
import { fullName } from '../../../formats/reference';
import { strconvError } from '../../../formats/template/literals';
import type { ManagedPlugin, PluginConfig, PluginPrivilege } from '../../daemon';
import {
  assumedPluginConfig,
  DaemonError,
  decompressed,
  digestFromName,
  familiarName,
  isCompressed,
  messageOf,
  parseReference,
  pluginPullError,
  privilegesOf,
  readPluginConfig,
  readTar,
} from '../../daemon';
import { second } from '../../runtime';
import type { EngineResponse, RouteContext } from '../http';
import { EngineError } from '../http';
import type { NodeEngine } from '../machines/node-engine';
import { bodyText } from '../router/body';
import { checkFilterKeys, isTrue, matchesFilter, parseFilters } from '../router/filters';
import type { NodeRoute } from './answers';
import { emptyOk, noContent, ok, reads, writes } from './answers';
import { Progress } from './progress';

type Context = RouteContext<NodeEngine>;

function readNumber(query: URLSearchParams, key: string): number {
  const text = query.get(key) ?? '';
  if (/^[+-]?\d+$/.test(text)) return Number(text);
  throw new EngineError(500, strconvError('Atoi', text));
}

/** Parses the reference of the requested plugin. Engine 20.10 reports an invalid name as 500. */
function remoteOf(context: Context): Reference {
  const remote = context.query.get('remote') ?? '';
  try {
    return parseReference(remote);
  } catch (error) {
    if (!(error instanceof DaemonError) || !context.engine.profile.ownFaults) throw error;
    throw new EngineError(500, error.oldMessage ?? error.message);
  }
}

function readPrivileges({ request, json }: Context): readonly PluginPrivilege[] {
  if (bodyText(request.body) === '') throw new EngineError(500, 'failed to parse privileges: EOF');
  return json<readonly PluginPrivilege[] | null>() ?? [];
}

const inOrder = (privileges: readonly PluginPrivilege[]) =>
  privileges.map(({ Name, Value }) => JSON.stringify([Name, [...Value].sort()])).sort();

/** Pulls a plugin from the registry with progress messages, and then calls `onFetched`. */
function fetchPlugin(context: Context, name: string, onFetched: (reference: string, config: PluginConfig) => void) {
  const { daemon } = context.engine;
  const granted = readPrivileges(context);
  const remote = remoteOf(context);
  const progress = new Progress();
  const fail = (message: string) => progress.say({ errorDetail: { message }, error: message });
  const id = digestFromName('plugin', familiarName(remote)).slice(7, 19);
  daemon.work(second, () => {
    const { down } = daemon.images.registry;
    const config = assumedPluginConfig(remote.repository);
    if (down !== undefined) fail(down);
    else if (inOrder(privilegesOf(config)).join() !== inOrder(granted).join()) fail('incorrect privileges');
    else {
      progress.say({ status: `Pulling from ${remote.repository}`, id: remote.tag ?? 'latest' });
      progress.say({ status: `Digest: ${digestFromName('plugin manifest', familiarName(remote))}` });
      progress.say({ status: 'Complete', progressDetail: {}, id });
      daemon.plugins.emitEvent('pull', familiarName(remote), name);
      try {
        onFetched(`${fullName(remote.repository)}:${remote.tag ?? 'latest'}`, config);
      } catch (error) {
        fail(messageOf(error));
      }
    }
    progress.end();
  });
  return {
    status: 200,
    headers: { 'content-type': 'application/json', 'docker-plugin-name': name },
    stream: (sink: Parameters<Progress['attach']>[0]) => progress.attach(sink),
  };
}

function install(context: Context): EngineResponse {
  const { plugins } = context.engine.daemon;
  const wanted = context.query.get('name');
  const name = familiarName(wanted ? parseReference(wanted) : remoteOf(context));
  plugins.checkName(name);
  return fetchPlugin(context, name, (reference, config) => plugins.add(name, reference, config));
}

function upgrade(context: Context): EngineResponse {
  const { plugins } = context.engine.daemon;
  readPrivileges(context);
  remoteOf(context);
  const plugin = plugins.get(context.params.name!);
  if (plugin.Enabled)
    throw new EngineError(409, `plugin must be disabled before upgrading: plugin ${plugin.Name} is enabled`);
  return fetchPlugin(context, plugin.Name, (reference, config) => plugins.upgrade(plugin, reference, config));
}

/** Creates a plugin from an archive with `config.json` and `rootfs`. */
function create({ engine, query, request }: Context): EngineResponse {
  const { plugins } = engine.daemon;
  const name = familiarName(parseReference(query.get('name') ?? ''));
  plugins.checkName(name);
  const bytes = request.body instanceof Uint8Array ? request.body : new Uint8Array();
  const files = readTar(isCompressed(bytes) ? decompressed(bytes) : bytes);
  const config = files.find((file) => file.name.replace(/^\.\//, '') === 'config.json');
  if (!config) throw new EngineError(500, 'config not found');
  let read: PluginConfig;
  try {
    read = readPluginConfig(new TextDecoder().decode(config.data));
  } catch (error) {
    throw new EngineError(500, `failed to parse config: ${messageOf(error)}`);
  }
  const { Id } = plugins.add(name, name, read);
  plugins.emitEvent('create', Id, name);
  return noContent;
}

function list({ engine, query }: Context): EngineResponse {
  const filters = parseFilters(query, engine.profile);
  checkFilterKeys(filters, listFilters.plugins, engine.profile.oldWords);
  const [enabled] = filters.get('enabled') ?? [];
  if (enabled !== undefined && !/^(?:1|true|0|false)$/i.test(enabled))
    throw new EngineError(engine.profile.ownFaults ? 500 : 400, `invalid filter 'enabled=[${enabled}]'`);
  const fits = ({ Enabled, Config }: ManagedPlugin) =>
    (enabled === undefined || Enabled === isTrue(enabled)) &&
    matchesFilter(filters, 'capability', (kind) =>
      (Config.Interface.Types ?? []).some((type) => type.includes(`.${kind}/`)),
    );
  return ok(engine.daemon.plugins.state.filter(fits));
}

function changes(method: 'POST' | 'DELETE', path: string, change: (context: Context, name: string) => void): NodeRoute {
  return writes(method, path, (context) => {
    change(context, context.params.name!);
    return emptyOk;
  });
}

export const pluginRoutes: readonly NodeRoute[] = [
  reads('GET', '/plugins', list),
  reads('GET', '/plugins/privileges', (context) => {
    const remote = remoteOf(context);
    const { images, profile } = context.engine.daemon;
    const { down } = images.registry;
    if (down === undefined) return ok(privilegesOf(assumedPluginConfig(remote.repository)));
    // Engine 20.10 doesn't contact the registry before the pull.
    if (profile.oldWords) return ok([]);
    throw new EngineError(500, pluginPullError(down, remote));
  }),
  writes('POST', '/plugins/pull', install),
  writes('POST', '/plugins/create', create),
  reads('GET', '/plugins/{name*}/json', ({ engine, params }) => ok(engine.daemon.plugins.get(params.name!))),
  changes('POST', '/plugins/{name*}/enable', ({ engine, query }, name) => {
    readNumber(query, 'timeout');
    engine.daemon.plugins.enable(name);
  }),
  changes('POST', '/plugins/{name*}/disable', ({ engine }, name) => engine.daemon.plugins.disable(name)),
  reads('POST', '/plugins/{name*}/push', ({ engine, params }) => {
    engine.daemon.plugins.get(params.name!);
    throw new EngineError(501, 'pushing plugins is not part of the simulated engine');
  }),
  writes('POST', '/plugins/{name*}/set', ({ engine, params, json }) => {
    engine.daemon.plugins.set(params.name!, json<readonly string[] | null>() ?? []);
    return noContent;
  }),
  writes('POST', '/plugins/{name*}/upgrade', upgrade),
  changes('DELETE', '/plugins/{name*}', ({ engine, query }, name) =>
    engine.daemon.plugins.remove(name, isTrue(query.get('force'))),
  ),
];
