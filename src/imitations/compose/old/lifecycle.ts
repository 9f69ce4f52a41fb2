import { encodePathSegment } from '../../../terminal/docker/api';
import type { Own } from '../engine/containers';
import { isRunning as running } from '../engine/containers';
import { unlessNotFound } from '../engine/requests';
import type { Arguments } from './arguments';
import type { Compose } from './compose';
import { imageOf } from './images';
import type { Doing } from './progress';
import { parseScaleArguments, removeAll, up } from './up';

const paused = ({ summary }: Own): boolean => summary.State === 'paused';

/**
 * Returns a command that applies one action to the matching containers of the named services, in reverse list order.
 */
function toAll(
  doing: Doing,
  path: string,
  fits: (container: Own) => boolean,
  query: (given: Arguments) => object = () => ({}),
) {
  return async (compose: Compose, given: Arguments): Promise<number> => {
    compose.services(given.words, false);
    const containers = (await compose.containers({ services: given.words })).filter(fits).reverse();
    const act = (id: string) =>
      compose.api.post(`/containers/${encodePathSegment(id)}/${path}`, { query: { ...query(given) } });
    await compose.progress.together(
      doing,
      containers.map(({ id, name }) => ({ name, run: () => act(id) })),
    );
    return 0;
  };
}

const timeout = (given: Arguments) => ({ t: given.number('timeout') });

export const stop = toAll('Stopping', 'stop', running, timeout);
export const restart = toAll('Restarting', 'restart', () => true, timeout);
export const kill = toAll('Killing', 'kill', running, (given) => ({ signal: given.value('s') }));
export const pause = toAll('Pausing', 'pause', running);
export const unpause = toAll('Unpausing', 'unpause', paused);

/** Implements `docker-compose start`, which starts the services in parallel and lists them in dependency order. */
export async function start(compose: Compose, given: Arguments): Promise<number> {
  const services = compose.services(given.words, false);
  const all = await compose.containers({ services: given.words });
  if (all.length === 0) {
    compose.process.stderr.write('No containers to start\n');
    return 1;
  }
  const deeds = services.flatMap((service) => {
    const own = all.filter((one) => one.service === service.name);
    const run = () => Promise.all(own.map(({ id }) => compose.api.post(`/containers/${encodePathSegment(id)}/start`)));
    return own.length === 0 ? [] : [{ name: service.name, run }];
  });
  await compose.progress.together('Starting', deeds);
  return 0;
}

/** Implements `docker-compose rm`, which removes stopped containers after asking for confirmation. */
export async function remove(compose: Compose, given: Arguments): Promise<number> {
  if (given.has('stop')) await stop(compose, given);
  const containers = (await compose.containers({ services: given.words })).filter((one) => !running(one)).reverse();
  const { stdin, stdout } = compose.process;
  if (containers.length === 0) {
    compose.process.stderr.write('No stopped containers\n');
    return 0;
  }
  stdout.write(`Going to remove ${containers.map(({ name }) => name).join(', ')}\n`);
  if (!given.has('force')) {
    stdout.write('Are you sure? [yN] ');
    if (!/^y/i.test(new TextDecoder().decode(await stdin.read()))) return 0;
  }
  const act = (id: string) => compose.api.delete(`/containers/${encodePathSegment(id)}`, { v: given.has('v') });
  await compose.progress.together(
    'Removing',
    containers.map(({ id, name }) => ({ name, run: () => act(id) })),
  );
  return 0;
}

/** Implements `docker-compose down`: removes containers and networks, and on request volumes and images (TALK-22). */
export async function down(compose: Compose, given: Arguments): Promise<number> {
  const { api, project, progress } = compose;
  const images = given.value('rmi');
  if (images !== undefined && images !== 'all' && images !== 'local') {
    compose.process.stderr.write('--rmi flag must be "all" or "local"\n');
    return 1;
  }
  const known = new Set([...Object.keys(project.services), ...Object.keys(project.disabled)]);
  const all = await compose.containers({ oneoff: true });
  const own = all.filter(({ service }) => given.has('remove-orphans') || known.has(service)).reverse();
  await removeAll(compose, own, given.number('timeout'), given.has('volumes'));
  const gone = async (kind: 'network' | 'volume' | 'image', name: string, path: string): Promise<void> => {
    let there = true;
    const act = async (): Promise<void> => {
      there = (await unlessNotFound(api.delete(path).then(() => true))) ?? false;
    };
    await progress.one(kind, 'Removing', name, act);
    if (!there) compose.warn(`${kind[0]!.toUpperCase()}${kind.slice(1)} ${name} not found.`);
  };
  for (const [name, network] of Object.entries(project.networks)) {
    const full = network.name ?? name;
    if (network.external) compose.process.stderr.write(`Network ${full} is external, skipping\n`);
    else await gone('network', full, `/networks/${encodePathSegment(full)}`);
  }
  if (given.has('volumes'))
    for (const [name, volume] of Object.entries(project.volumes)) {
      const full = volume.name ?? name;
      if (volume?.external) compose.process.stderr.write(`Volume ${full} is external, skipping\n`);
      else await gone('volume', full, `/volumes/${encodePathSegment(full)}`);
    }
  if (images !== undefined)
    for (const service of project.order) {
      // `--rmi local` removes only the images that Compose built and named itself.
      const image = imageOf(compose, service);
      if (images === 'local' && service.image !== undefined) continue;
      await gone('image', image, `/images/${encodePathSegment(image)}`);
    }
  return 0;
}

/** Implements `docker-compose scale`, which runs `up` with the given container counts. */
export async function scale(compose: Compose, given: Arguments): Promise<number> {
  compose.warn('The scale command is deprecated. Use the up command with the --scale flag instead.');
  const numbers = parseScaleArguments(given.words);
  await up(compose, {
    services: Object.keys(numbers),
    needed: false,
    recreate: 'never',
    start: true,
    removeOrphans: false,
    scale: numbers,
    ...(given.has('timeout') ? { timeout: given.number('timeout')! } : {}),
  });
  return 0;
}
