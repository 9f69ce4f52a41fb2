import type { Project } from '../../../stack/compose-files/model/project';
import { DaemonError, encodePathSegment } from '../../../terminal/docker/api';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import type { Own } from '../engine/containers';
import { settleAll } from '../engine/requests';
import type { Progress } from './progress';
import type { Session } from './session';
import { runHook } from './start';
import { inDependencyOrder } from './traverse';

export interface StopOptions {
  readonly timeout?: number;
  readonly volumes?: boolean;
}

/** Returns the stop options for `--timeout`, which are empty if it wasn't given. */
export const timeoutOf = (flags: FlagValues): StopOptions =>
  flags.changed('timeout') ? { timeout: flags.number('timeout') } : {};

/** Stops containers, with dependents before their dependencies. */
export function stopAll(
  session: Session,
  project: Project,
  containers: readonly Own[],
  options: StopOptions,
): Promise<void> {
  const own = (name: string) => containers.filter(({ service }) => service === name);
  return session.progress('Stopping', (progress) =>
    inDependencyOrder(project.services, (name) => stopContainers(session, progress, own(name), options, project), true),
  );
}

/** Stops containers in parallel and reports the progress of each. */
export async function stopContainers(
  session: Session,
  progress: Progress,
  containers: readonly Own[],
  { timeout }: StopOptions,
  project?: Project,
): Promise<void> {
  const api = await session.api();
  await settleAll(
    containers.map(async (container) => {
      const id = `Container ${container.name}`;
      progress.working(id, 'Stopping');
      try {
        for (const hook of project?.services[container.service]?.pre_stop ?? [])
          await runHook(session, container, hook);
        await api.post(`/containers/${encodePathSegment(container.id)}/stop`, { query: { t: timeout } });
      } catch (error) {
        if (error instanceof DaemonError && error.httpStatus === 404) return progress.done(id, 'Removed');
        progress.event({ id, status: 'error', told: 'Error while Stopping' });
        throw error;
      }
      progress.done(id, 'Stopped');
    }),
  );
}

/** Stops and removes containers. With `volumes`, it also removes their anonymous volumes. */
export async function stopAndRemove(
  session: Session,
  progress: Progress,
  containers: readonly Own[],
  options: StopOptions,
  project?: Project,
): Promise<void> {
  const api = await session.api();
  await settleAll(
    containers.map(async (container) => {
      await stopContainers(session, progress, [container], options, project);
      const id = `Container ${container.name}`;
      progress.working(id, 'Removing');
      try {
        await api.delete(`/containers/${encodePathSegment(container.id)}`, { force: true, v: options.volumes });
      } catch (error) {
        if (!(error instanceof DaemonError) || ![404, 409].includes(error.httpStatus)) {
          progress.event({ id, status: 'error', told: 'Error while Removing' });
          throw error;
        }
      }
      progress.done(id, 'Removed');
    }),
  );
}
