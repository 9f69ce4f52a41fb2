import type { ContainerInspect } from '../../../api';
import type { Project } from '../../../stack/compose-files/model/project';
import { scaleOf } from '../../../stack/compose-files/model/project';
import { encodePathSegment } from '../../../terminal/docker/api';
import { CliError } from '../../../terminal/docker/errors';
import type { Own } from '../engine/containers';
import { settleAll } from '../engine/requests';
import type { Progress } from './progress';
import type { Session } from './session';
import { inDependencyOrder } from './traverse';

/** The interval at which Compose polls a container that it waits for, in milliseconds. */
const pause = 500;

type Dependency = NonNullable<Project['services'][string]['depends_on']>[string];
type Wait = Omit<Dependency, 'condition'> & { readonly condition?: string };

/** Returns true if a container meets a `depends_on` condition. Throws if it can't meet the condition any more. */
async function isReady(session: Session, { id, name }: Own, condition: string, service: string): Promise<boolean> {
  const { State, Config } = await (await session.api()).get<ContainerInspect>(
    `/containers/${encodePathSegment(id)}/json`,
  );
  if (condition === 'service_completed_successfully') {
    if (State.Status !== 'exited') return false;
    if (State.ExitCode === 0) return true;
    throw new CliError(`service ${JSON.stringify(service)} didn't complete successfully: exit ${State.ExitCode}`);
  }
  if (State.Status === 'exited') throw new CliError(`container ${name} exited (${State.ExitCode})`);
  const hasCheck = (Config as { readonly Healthcheck?: object | null }).Healthcheck;
  if (condition === 'running_or_healthy' && !hasCheck) return State.Status === 'running';
  if (!State.Health) throw new CliError(`container ${name} has no healthcheck configured`);
  if (State.Health.Status === 'unhealthy') throw new CliError(`container ${name} is unhealthy`);
  return State.Health.Status === 'healthy';
}

/** Waits until a service's dependencies meet their `depends_on` conditions. */
export async function waitForDependencies(
  session: Session,
  progress: Progress,
  project: Project,
  dependant: string,
  needs: Readonly<Record<string, Wait>>,
  all: readonly Own[],
): Promise<void> {
  const { clock, signal } = session.cli.process;
  await settleAll(
    Object.entries(needs).map(async ([name, { condition = 'service_started', required = true }]) => {
      const service = project.services[name];
      if (condition === 'service_started' || !service || scaleOf(service) === 0) return;
      const own = all.filter((one) => one.service === name && !one.oneoff);
      if (own.length === 0) {
        if (required) throw new CliError(`${dependant} is missing dependency ${name}`);
        session.cli.warn(`${dependant} is missing dependency ${name}`);
        return;
      }
      for (const one of own) progress.working(`Container ${one.name}`, 'Waiting');
      const completes = condition === 'service_completed_successfully';
      try {
        for (;;) {
          await clock.sleep(pause, signal);
          signal.throwIfAborted();
          const ready = await Promise.all(own.map((one) => isReady(session, one, condition, name)));
          if (completes ? ready.includes(true) : !ready.includes(false)) break;
        }
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        const why = error.message;
        if (!required) {
          const text = completes
            ? `optional dependency ${why.replace('service ', '')}`
            : `optional dependency ${JSON.stringify(name)} failed to start`;
          for (const one of own)
            progress.event({ id: `Container ${one.name}`, status: 'warning', told: `Skipped: ${text}` });
          session.cli.warn(completes ? text : `${text}: ${why}`);
          return;
        }
        if (condition === 'running_or_healthy') throw error;
        for (const one of own)
          progress.event({ id: `Container ${one.name}`, status: 'error', told: completes ? why : 'Error' });
        throw condition === 'service_healthy' ? new CliError(`dependency failed to start: ${why}`) : error;
      }
      for (const one of own) progress.done(`Container ${one.name}`, completes ? 'Exited' : 'Healthy');
    }),
  );
}

/** Starts a project's containers that aren't running, each service after its dependencies. */
export async function startProject(
  session: Session,
  progress: Progress,
  project: Project,
  started: (container: Own) => void = () => {},
): Promise<void> {
  const api = await session.api();
  const all = await session.containers(project.name);
  await inDependencyOrder(project.services, async (name, service) => {
    if (scaleOf(service) === 0) return;
    await waitForDependencies(session, progress, project, name, service.depends_on ?? {}, all);
    if (all.length === 0) throw new CliError(`service ${JSON.stringify(name)} has no container to start`);
    for (const container of all.filter((one) => one.service === name && one.summary.State !== 'running')) {
      const id = `Container ${container.name}`;
      progress.working(id, 'Starting');
      await api.post(`/containers/${encodePathSegment(container.id)}/start`);
      started(container);
      for (const hook of service.post_start ?? []) await runHook(session, container, hook);
      progress.done(id, 'Started');
    }
  });
}

type Hook = NonNullable<Project['services'][string]['post_start']>[number];

/** Runs a service's `post_start` or `pre_stop` hook in its container and waits for it to finish. */
export async function runHook(session: Session, { id, name }: Own, hook: Hook): Promise<void> {
  const api = await session.api();
  const body = {
    Cmd: hook.command,
    User: hook.user,
    Privileged: hook.privileged,
    WorkingDir: hook.working_dir,
    Env: Object.entries(hook.environment ?? {}).map(([key, value]) => `${key}=${value ?? ''}`),
    AttachStdout: true,
    AttachStderr: true,
  };
  const { Id } = await api.post<{ readonly Id: string }>(`/containers/${encodePathSegment(id)}/exec`, { body });
  for await (const _ of await api.stream('POST', `/exec/${encodePathSegment(Id)}/start`, {
    body: { Detach: false, Tty: false },
  }));
  const { ExitCode } = await api.get<{ readonly ExitCode: number | null }>(`/exec/${encodePathSegment(Id)}/json`);
  if (ExitCode) throw new CliError(`${name} hook exited with status ${ExitCode}`);
}

/** Implements `--wait`: waits until every service is running, healthy or successfully completed. */
export async function waitForAll(
  session: Session,
  progress: Progress,
  project: Project,
  seconds: number,
): Promise<void> {
  const all = await session.containers(project.name);
  const services = Object.values(project.services);
  const conditionOf = (name: string) =>
    services.some((one) => one.depends_on?.[name]?.condition === 'service_completed_successfully')
      ? 'service_completed_successfully'
      : 'running_or_healthy';
  const needs = Object.fromEntries(
    Object.keys(project.services).map((name) => [name, { condition: conditionOf(name), required: true }]),
  );
  const waiting = waitForDependencies(session, progress, project, project.name, needs, all);
  if (seconds === 0) return waiting;
  const over = new AbortController();
  const late = session.cli.process.clock.sleep(seconds * 1_000, over.signal).then(() => {
    if (!over.signal.aborted) throw new CliError(`application not healthy after ${seconds}s`);
  });
  waiting.catch(() => {});
  await Promise.race([waiting, late]).finally(() => over.abort());
}
