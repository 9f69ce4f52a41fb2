import { parseApiJson } from '../../../api/exact-integers';
import type { Api } from '../api';
import { DaemonError, encodePathSegment } from '../api';
import type { Handler } from '../cli';
import { findContainer } from '../container/lifecycle';
import { CliError } from '../errors';
import { imagePath } from '../image/names';
import type { Found } from '../inspect';
import { inspectAll } from '../inspect';
import { requireNameOrId } from '../names';
import { toGoValue } from '../types/schema';

interface Kind {
  readonly name: string;
  /** True for swarm objects, which only managers can inspect. */
  readonly swarm?: boolean;
  readonly find: (api: Api, name: string, size: boolean) => Promise<Found>;
}

const at =
  (path: (name: string) => string, type: string, query = {}) =>
  async (api: Api, name: string): Promise<Found> => {
    const raw = await api.text(path(name), query);
    return { raw, value: toGoValue(parseApiJson(raw), type) };
  };
const named = (kind: string, folder: string, type: string, query = {}) =>
  at((name) => `/${folder}/${encodePathSegment(requireNameOrId(kind, name))}`, type, query);

/** The kinds of objects, in the order in which `docker inspect` tries them for a name. */
const kinds: readonly Kind[] = [
  { name: 'container', find: findContainer },
  { name: 'image', find: at((name) => `${imagePath(requireNameOrId('image', name))}/json`, 'image.InspectResponse') },
  { name: 'network', find: named('network', 'networks', 'network.Inspect') },
  { name: 'volume', find: named('volume', 'volumes', 'volume.Volume') },
  { name: 'service', swarm: true, find: named('service', 'services', 'swarm.Service', { insertDefaults: true }) },
  { name: 'task', swarm: true, find: named('task', 'tasks', 'swarm.Task') },
  { name: 'node', swarm: true, find: named('node', 'nodes', 'swarm.Node') },
  {
    name: 'plugin',
    find: at((name) => `/plugins/${encodePathSegment(requireNameOrId('plugin', name))}/json`, '*types.Plugin'),
  },
  { name: 'secret', swarm: true, find: named('secret', 'secrets', 'swarm.Secret') },
  { name: 'config', swarm: true, find: named('config', 'configs', 'swarm.Config') },
];

export const inspect: Handler = async ({ cli, flags, operands }) => {
  const type = flags.text('type');
  const oneOf = `must be one of "${kinds
    .map(({ name }) => name)
    .sort()
    .join('", "')}"`;
  if (flags.changed('type') && type === '') throw new CliError(`type is empty: ${oneOf}`);
  if (type !== '' && !kinds.some(({ name }) => name === type)) {
    throw new CliError(`unknown type: ${JSON.stringify(type)}: ${oneOf}`);
  }
  const api = await cli.api();
  const size = flags.is('size');
  const wanted = kinds.filter(({ name }) => type === '' || name === type);
  await inspectAll(cli, operands, flags.text('format'), async (name) => {
    let manager: boolean | undefined;
    for (const kind of wanted) {
      if (type === '' && kind.swarm) manager ??= await isManager(api, (message) => cli.error(`${message}\n`));
      if (type === '' && kind.swarm && !manager) continue;
      try {
        const found = await kind.find(api, name, size);
        if (size && kind.name !== 'container') cli.error(`WARNING: --size ignored for ${kind.name}\n`);
        return found;
      } catch (error) {
        if (type !== '' || !isElsewhere(error)) throw error;
      }
    }
    throw new CliError(`Error: No such object: ${name}`);
  });
  return 0;
};

async function isManager(api: Api, tell: (message: string) => void): Promise<boolean> {
  try {
    return (
      (await api.get<{ readonly Swarm: { readonly ControlAvailable?: boolean } }>('/info')).Swarm.ControlAvailable ===
      true
    );
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    tell(error.message);
    return false;
  }
}

/** Returns true if a lookup's error means that the name may still belong to another kind of object. */
function isElsewhere(error: unknown): boolean {
  if (error instanceof DaemonError && error.httpStatus === 404) return true;
  return error instanceof CliError && /not supported|invalid reference format/.test(error.message);
}
