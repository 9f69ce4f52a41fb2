import { withEnabled, withSelected } from '../../../stack/compose-files/model/select';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import { containersOfServices, isRunning } from '../engine/containers';
import { settleAll } from '../engine/requests';
import { createProject, usualCreation } from './create';
import { takeDown } from './down';
import type { Progress } from './progress';
import { stopAll, timeoutOf } from './remove';
import { projectOfContainers } from './running';
import type { Session } from './session';
import { requireServices, withCliErrors } from './session';
import { startProject, waitForDependencies } from './start';
import { inDependencyOrder } from './traverse';

type Command = (session: Session) => Handler;

/** Returns the project and its containers. Without Compose files, the project is reconstructed from the containers. */
async function stateOf(session: Session, names: readonly string[]) {
  const { name, project: read } = await session.known(names);
  const all = await session.containers(name);
  const project = read ?? (await projectOfContainers(session, name, all));
  requireServices(project, names);
  // Containers of services whose profiles are inactive are left alone.
  return { name, project, all: all.filter(({ service }) => service in project.services) };
}

export const start: Command =
  (session) =>
  async ({ operands }) => {
    const { project, all } = await stateOf(session, operands);
    if (all.length === 0 && project.files.length === 0)
      throw new CliError(`no container found for project ${JSON.stringify(project.name)}: not found`);
    const chosen = withSelected(project, operands);
    await session.progress('Running', (progress) => startProject(session, progress, chosen));
    return 0;
  };

export const stop: Command =
  (session) =>
  async ({ flags, operands }) => {
    const { project, all } = await stateOf(session, operands);
    await stopAll(session, project, containersOfServices(all, operands), timeoutOf(flags));
    return 0;
  };

export const restart: Command =
  (session) =>
  async ({ flags, operands }) => {
    const { name, project: usual } = await stateOf(session, []);
    const project = withEnabled(usual, operands);
    await withCliErrors(() => withSelected(project, operands));
    const all = await session.containers(name);
    const api = await session.api();
    // A dependent service is restarted too only if its `depends_on` entry has `restart: true`.
    const follows = (service: string): boolean =>
      operands.includes(service) ||
      (!flags.is('no-deps') &&
        Object.entries(project.services[service]?.depends_on ?? {}).some(
          ([needed, one]) => one.restart && follows(needed),
        ));
    const services = Object.fromEntries(
      Object.entries(project.services).filter(([service]) => operands.length === 0 || follows(service)),
    );
    await session.progress('Restarting', (progress) =>
      inDependencyOrder(services, async (service, { depends_on: needs = {} }) => {
        const kept = Object.fromEntries(Object.entries(needs).filter(([, one]) => one.restart));
        await waitForDependencies(session, progress, project, service, kept, all);
        await settleAll(
          containersOfServices(all, [service]).map(async (container) => {
            const id = `Container ${container.name}`;
            progress.working(id, 'Restarting');
            await api.post(`/containers/${encodePathSegment(container.id)}/restart`, {
              query: { t: timeoutOf(flags).timeout },
            });
            progress.done(id, 'Started');
          }),
        );
      }),
    );
    return 0;
  };

export const kill: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const state = await stateOf(session, operands);
    const api = await session.api();
    const all = session.removesOrphans(flags) ? await session.containers(state.name) : state.all;
    const containers = containersOfServices(all, operands).filter(isRunning);
    if (containers.length === 0) {
      cli.error('no container to kill');
      return 0;
    }
    const signal = flags.text('signal') || 'SIGKILL';
    await session.progress('Killing', (progress) =>
      settleAll(
        containers.map(async ({ id, name }) => {
          progress.working(`Container ${name}`, 'Killing');
          try {
            await api.post(`/containers/${encodePathSegment(id)}/kill`, { query: { signal } });
          } catch (error) {
            progress.event({ id: `Container ${name}`, status: 'error', told: 'Error while Killing' });
            throw error;
          }
          progress.done(`Container ${name}`, 'Killed');
        }),
      ),
    );
    return 0;
  };

/** Builds the `pause` or `unpause` command, which reports only the result for each container. */
const hold =
  (title: string, action: 'pause' | 'unpause', done: string): Command =>
  (session) =>
  async ({ operands }) => {
    const { all } = await stateOf(session, operands);
    const api = await session.api();
    const containers = containersOfServices(all, operands).filter(({ summary }) =>
      ['running', 'paused'].includes(summary.State),
    );
    await session.progress(title, (progress) =>
      settleAll(
        containers.map(async ({ id, name }) => {
          await api.post(`/containers/${encodePathSegment(id)}/${action}`);
          progress.done(`Container ${name}`, done);
        }),
      ),
    );
    return 0;
  };
export const pause = hold('Pausing', 'pause', 'Paused');
export const unpause = hold('Running', 'unpause', 'Unpaused');

/** Implements `docker compose rm`, which removes stopped containers after asking for confirmation. */
export const remove: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const { name, project, all } = await stateOf(session, operands);
    if (flags.is('stop')) await stopAll(session, project, containersOfServices(all, operands), timeoutOf(flags));
    const stopped = containersOfServices(await session.containers(name), operands).filter(
      (one) => !isRunning(one) && one.service in project.services,
    );
    if (stopped.length === 0) {
      cli.error('No stopped containers\n');
      return 0;
    }
    const message = `Going to remove ${stopped.map((one) => one.name).join(', ')}`;
    if (flags.is('force')) cli.out(`${message}\n`);
    else if (!(await session.confirms(message))) return 0;
    const api = await session.api();
    await session.progress('Removing', (progress: Progress) =>
      settleAll(
        stopped.map(async (one) => {
          progress.working(`Container ${one.name}`, 'Removing');
          await api.delete(`/containers/${encodePathSegment(one.id)}`, {
            v: flags.is('volumes'),
            force: flags.is('force'),
          });
          progress.done(`Container ${one.name}`, 'Removed');
        }),
      ),
    );
    return 0;
  };

export const scale: Command =
  (session) =>
  async ({ flags, operands }) => {
    const numbers = operands.map((text) => {
      const [, name, count] = /^([^=]+)=(.+)$/.exec(text) ?? [];
      if (name === undefined) throw new CliError(`invalid scale specifier: ${text}`);
      if (!/^\d+$/.test(count!))
        throw new CliError(`invalid scale specifier: can't parse replica value as int: ${text}`);
      return [name, Number(count)] as const;
    });
    const named = numbers.map(([name]) => name);
    const project = await session.project(named, flags.is('no-deps'));
    const services = { ...project.services };
    for (const [name, count] of numbers) services[name] = { ...services[name], scale: count };
    const wanted = { ...project, services };
    await session.progress('Running', async (progress) => {
      await createProject(session, progress, wanted, { ...usualCreation, named });
      await startProject(session, progress, wanted);
    });
    return 0;
  };

/** Implements `docker compose wait`, which returns the exit code of the last container to exit. */
export const wait: Command =
  (session) =>
  async ({ cli, flags, operands }) => {
    const { name } = await session.known();
    const running = containersOfServices(await session.containers(name, { oneoff: true, all: false }), operands);
    if (running.length === 0) throw new CliError(`no containers for project ${JSON.stringify(name)}`);
    const api = await session.api();
    let code = 0;
    const ended = running.map(async ({ id }) => {
      const { StatusCode } = await api.post<{ readonly StatusCode: number }>(
        `/containers/${encodePathSegment(id)}/wait`,
      );
      cli.out(`container ${JSON.stringify(id)} exited with status code ${StatusCode}\n`);
      code = StatusCode;
    });
    if (!flags.is('down-project')) await settleAll(ended);
    else {
      await Promise.race(ended);
      await takeDown(session, { services: [], removeOrphans: true });
    }
    return code;
  };
