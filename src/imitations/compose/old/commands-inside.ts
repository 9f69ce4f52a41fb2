import { splitWords } from '../../../stack';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { HostProgram } from '../../../terminal/host-process';
import type { Arguments } from './arguments';
import type { Compose } from './compose';
import { ensureServiceImages } from './images';
import { ComposeError } from './project';
import { createContainer, createNetworksAndVolumes, up } from './up';

/** Returns `--interactive`, plus `--tty` if input and output are terminals and `-T` isn't given. */
function terminalOptions({ process }: Compose, given: Arguments): string[] {
  const wanted = !given.has('T') && process.stdin.isTerminal && process.stdout.isTerminal;
  return wanted ? ['--interactive', '--tty'] : ['--interactive'];
}

function passed(given: Arguments, names: readonly string[]): string[] {
  return names.flatMap((name) => given.all(name).flatMap((value) => [`--${name}`, value]));
}

/** Implements `docker-compose exec` by running `docker exec` in the service's container. */
export function exec(docker: HostProgram) {
  return async (compose: Compose, given: Arguments): Promise<number> => {
    const [service = '', ...command] = given.words;
    compose.services([service], false);
    const number = given.number('index') ?? 1;
    const own = await compose.containers({ services: [service] });
    const container = own.find((one) => one.number === number && one.summary.State === 'running');
    if (!container) throw new ComposeError(`No container found for ${service}_${number}`);
    const switches = ['detach', 'privileged'].filter((name) => given.has(name)).map((name) => `--${name}`);
    const args = [
      'exec',
      ...(given.has('detach') ? [] : terminalOptions(compose, given)),
      ...switches,
      ...passed(given, ['user', 'env', 'workdir']),
      container.id,
      ...command,
    ];
    return docker({ ...compose.process, args });
  };
}

/** Implements `docker-compose run`, which runs a command in a new one-off container. */
export function run(docker: HostProgram) {
  return async (compose: Compose, given: Arguments): Promise<number> => {
    const { api, progress, process } = compose;
    const [name = '', ...command] = given.words;
    const [service] = compose.services([name], false);
    if (!service) throw new ComposeError('run: give a service');
    if (!given.has('no-deps') && service.after.length > 0) {
      const before = {
        needed: true,
        recreate: 'never',
        start: true,
        removeOrphans: false,
        scale: {},
      } as const;
      await up(compose, { ...before, services: service.after });
    }
    await createNetworksAndVolumes(compose, compose.project.order);
    await ensureServiceImages(compose, [service]);
    const entrypoint = given.value('entrypoint');
    const environment = Object.fromEntries(
      given
        .all('env')
        .map((text) => [text.split('=')[0]!, text.includes('=') ? text.slice(text.indexOf('=') + 1) : null]),
    );
    const terminal = terminalOptions(compose, given).includes('--tty');
    const changed = {
      ...service,
      ...(command.length > 0 ? { command } : {}),
      ...(entrypoint === undefined ? {} : { entrypoint: splitWords(entrypoint) }),
      ...(given.has('user') ? { user: given.value('user')! } : {}),
      ...(given.has('workdir') ? { working_dir: given.value('workdir')! } : {}),
      environment: { ...service.environment, ...environment },
      ports: given.has('service-ports') ? (service.ports ?? []) : [],
      stdin_open: !given.has('detach'),
      tty: terminal,
    };
    const suffix = Math.floor(process.clock.now()).toString(16).slice(-12);
    const container = given.value('name') ?? compose.nameOf(name, `run_${suffix}`);
    // The progress line shows the container's name without its hexadecimal suffix.
    const told = container.replace(/(_run)_[0-9a-f]+$/, '$1');
    let id = '';
    await progress.together('Creating', [
      {
        name: told,
        run: async () => {
          id = await createContainer(compose, changed, container, 1, { oneoff: true });
        },
      },
    ]);
    if (given.has('detach')) {
      await api.post(`/containers/${encodePathSegment(id)}/start`);
      compose.stdout.write(`${container}\n`);
      return 0;
    }
    const code = await docker({ ...process, args: ['start', '--attach', '--interactive', id] });
    if (given.has('rm'))
      await compose.undisturbed().api.delete(`/containers/${encodePathSegment(id)}`, { force: true, v: true });
    return code;
  };
}
