import type { FilteredList } from '../../api';
import type { Kind } from './objects';

/**
 * Maps each kind of operand to the docker commands that take it. A key with several kinds lists them by operand
 * position.
 */
const operands: Readonly<Record<string, string>> = {
  service: 'service inspect, service logs, service ps, service rm, service rollback, service scale, service update',
  node: 'node inspect, node ps, node rm, node update, node promote, node demote',
  network: 'network inspect, network rm',
  'network container': 'network connect, network disconnect',
  running:
    'stop, kill, exec, attach, top, pause, stats, port, restart, container stop, container kill, container exec, ' +
    'container attach, container top, container pause, container stats, container port, container restart',
  stopped: 'start, container start',
  container:
    'rm, logs, inspect, rename, commit, diff, export, wait, update, unpause, container rm, container logs, ' +
    'container inspect, container rename, container commit, container diff, container export, container wait, ' +
    'container update, container unpause',
  'image file': 'run, create, container run, container create, service create',
  file: 'build, cp, import, buildx build, container cp, image build, image import',
  'new file': 'config create, secret create',
  image:
    'rmi, push, tag, save, history, pull, image rm, image push, image tag, image save, image history, image inspect, image pull',
  volume: 'volume inspect, volume rm, volume update',
  secret: 'secret inspect, secret rm',
  config: 'config inspect, config rm',
  stack: 'stack ps, stack rm, stack services, stack deploy',
};

const byCommand = new Map(
  Object.entries(operands).flatMap(([kinds, commands]) => commands.split(', ').map((path) => [path, kinds.split(' ')])),
);

/** Returns the kind of object that a docker command expects as its operand at `index`, counted from 0. */
export function operandKind(path: string, index: number): Kind | 'file' | undefined {
  const kinds = byCommand.get(path);
  const kind = kinds?.[Math.min(index, kinds.length - 1)];
  return kind === 'new' ? undefined : (kind as Kind | 'file' | undefined);
}

/** The options whose value is a Docker object or a file, with the kind to complete. */
export const optionKinds: Readonly<Record<string, Kind | 'file'>> = {
  network: 'network',
  'network-add': 'network',
  'network-rm': 'network',
  image: 'image',
  secret: 'secret',
  'secret-add': 'secret',
  'secret-rm': 'secret',
  config: 'config',
  'config-add': 'config',
  'config-rm': 'config',
  volume: 'volume',
  'volumes-from': 'container',
  link: 'running',
  'compose-file': 'file',
  file: 'file',
  'project-directory': 'file',
  'env-file': 'file',
  cidfile: 'file',
  output: 'file',
  input: 'file',
};

/** The options that have a fixed set of values. A key that starts with a command applies only to that command. */
export const optionWords: Readonly<Record<string, string>> = {
  mode: 'replicated global replicated-job global-job',
  'endpoint-mode': 'vip dnsrr',
  'restart-condition': 'any none on-failure',
  restart: 'no on-failure always unless-stopped',
  'update-failure-action': 'pause continue rollback',
  'rollback-failure-action': 'pause continue',
  'update-order': 'stop-first start-first',
  'rollback-order': 'stop-first start-first',
  availability: 'active pause drain',
  role: 'worker manager',
  'network create driver': 'overlay bridge macvlan ipvlan',
  'network create scope': 'local swarm',
  'network create opt': 'encrypted',
  'volume create driver': 'local',
  isolation: 'default hyperv process',
  'log-level': 'debug info warn error fatal',
  'log-driver': 'json-file local none journald syslog',
  pull: 'always missing never',
  'stack deploy resolve-image': 'always changed never',
  orchestrator: 'swarm',
  format: 'json table',
  type: 'container image network node secret service task volume',
};

/** Prefixes to offer for an option's value. The user types the rest. */
export const optionStarts: Readonly<Record<string, string>> = {
  constraint: 'node.role== node.hostname== node.id== node.platform.os== node.labels. engine.labels.',
  'placement-pref': 'spread=node.labels.',
  mount: 'type=volume, type=bind, type=tmpfs,',
};

/** For each command with `--filter`, the list whose filter names it accepts. */
export const filteredLists: Readonly<Record<string, FilteredList>> = {
  ps: 'containers',
  'container ls': 'containers',
  'container prune': 'unused containers',
  images: 'images',
  'image ls': 'images',
  'image prune': 'unused images',
  search: 'search',
  'service ls': 'services',
  'service ps': 'tasks',
  'stack ps': 'tasks',
  'stack services': 'services',
  'node ls': 'nodes',
  'node ps': 'tasks',
  'network ls': 'networks',
  'network prune': 'unused networks',
  'volume ls': 'volumes',
  'volume prune': 'unused volumes',
  'secret ls': 'secrets',
  'config ls': 'configs',
  'plugin ls': 'plugins',
  events: 'events',
  'system events': 'events',
  'builder prune': 'unused builds',
  'system prune': 'unused containers',
};
