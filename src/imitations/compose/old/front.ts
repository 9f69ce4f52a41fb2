import type { ContainerInspect } from '../../../api';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { Own } from '../engine/containers';
import { unlessNotFound } from '../engine/requests';
import type { Arguments } from './arguments';
import type { Compose } from './compose';
import { showLogs } from './logs';
import type { UpOptions } from './up';
import { parseScaleArguments, up } from './up';

function upOptions(given: Arguments): UpOptions {
  const timeout = given.number('timeout');
  const renewVolumes = given.has('renew-anon-volumes');
  return {
    services: given.words,
    needed: !given.has('no-deps'),
    renewVolumes,
    recreate: given.has('force-recreate') || renewVolumes ? 'always' : given.has('no-recreate') ? 'never' : 'changed',
    start: !given.has('no-start'),
    quietPull: given.has('quiet-pull'),
    ...(given.has('build') ? { build: 'always' } : given.has('no-build') ? { build: 'never' } : {}),
    removeOrphans: given.has('remove-orphans'),
    scale: parseScaleArguments(given.all('scale')),
    ...(timeout === undefined ? {} : { timeout }),
  };
}

async function exitCode(compose: Compose, { id }: Own): Promise<number> {
  const { State } = await compose.api.get<ContainerInspect>(`/containers/${encodePathSegment(id)}/json`);
  return State.ExitCode;
}

/** Stops containers in parallel, listing them in reverse order. */
async function stopAll(compose: Compose, containers: readonly Own[], timeout: number | undefined): Promise<void> {
  const act = (id: string) => compose.api.post(`/containers/${encodePathSegment(id)}/stop`, { query: { t: timeout } });
  const deeds = [...containers].reverse().map(({ id, name }) => ({ name, run: () => act(id) }));
  await compose.progress.together('Stopping', deeds);
}

/**
 * Runs `up` in the foreground: interleaves all containers' logs until they exit or the user presses Ctrl-C. Ctrl-C
 * stops the containers but doesn't remove them, their networks or their volumes (TALK-22).
 */
async function attached(
  compose: Compose,
  given: Arguments,
  containers: readonly Own[],
  since: string,
): Promise<number> {
  const { process, stdout } = compose;
  const names = containers.map(({ name }) => name);
  stdout.write(`Attaching to ${names.join(', ')}\n`);
  const enough = new AbortController();
  const wanted = given.value('exit-code-from');
  const ending = given.has('abort-on-container-exit') || wanted !== undefined;
  let code = 0;
  const ended = async (container: Own): Promise<void> => {
    const status = await unlessNotFound(exitCode(compose, container));
    // The container is gone, as after `docker-compose down` in another terminal.
    if (status === undefined) return;
    stdout.write(`${container.name} exited with code ${status}\n`);
    if (!ending || enough.signal.aborted) return;
    if (wanted === undefined || container.service === wanted) code = status;
    stdout.write('Aborting on container exit...\n');
    enough.abort();
  };
  const options = {
    follow: true,
    colour: !given.has('no-color'),
    prefix: !given.has('no-log-prefix'),
    timestamps: false,
    since,
  };
  const signal = AbortSignal.any([enough.signal, process.signal]);
  await showLogs(compose, containers, options, ended, signal);
  if (!process.signal.aborted && !enough.signal.aborted) return code;
  if (process.signal.aborted) process.stderr.write('Gracefully stopping... (press Ctrl+C again to force)\n');
  await stopAll(compose.undisturbed(), containers, given.number('timeout'));
  return code;
}

/** Implements `docker-compose up`, with or without `-d`. */
export async function runUp(compose: Compose, given: Arguments): Promise<number> {
  const since = (compose.process.clock.now() / 1_000).toFixed(9);
  const containers = await up(compose, upOptions(given));
  if (given.has('detach') || given.has('no-start')) return 0;
  return attached(compose, given, containers, since);
}

/** Implements `docker-compose create`, which is `up` without starting the containers. */
export async function create(compose: Compose, given: Arguments): Promise<number> {
  await up(compose, { ...upOptions(given), start: false });
  return 0;
}

/** Implements `docker-compose logs`. */
export async function logs(compose: Compose, given: Arguments): Promise<number> {
  compose.services(given.words, false);
  const own = await compose.containers({ services: given.words });
  const containers = [...own].sort((a, b) => a.place - b.place);
  compose.stdout.write(`Attaching to ${containers.map(({ name }) => name).join(', ')}\n`);
  const tail = given.value('tail');
  await showLogs(compose, containers, {
    follow: given.has('follow'),
    colour: !given.has('no-color'),
    prefix: !given.has('no-log-prefix'),
    timestamps: given.has('timestamps'),
    ...(tail === undefined ? {} : { tail }),
  });
  return 0;
}
