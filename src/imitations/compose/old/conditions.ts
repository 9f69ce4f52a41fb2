import type { ContainerInspect } from '../../../api';
import { encodePathSegment } from '../../../terminal/docker/api';
import type { Compose } from './compose';
import type { ProjectService } from './project';
import { ComposeError } from './project';

/** The interval at which `docker-compose` polls a container that it waits for, in milliseconds. */
const pause = 500;

/**
 * Waits until a service's dependencies meet their `depends_on` conditions. Throws if a condition can't be met any more.
 */
export async function whenReady(compose: Compose, service: ProjectService): Promise<void> {
  const { api, process } = compose;
  for (const [name, { condition }] of Object.entries(service.depends_on ?? {})) {
    if (!condition || condition === 'service_started') continue;
    for (const { id } of await compose.containers({ services: [name] })) {
      const refused = (why: string) =>
        new ComposeError(
          `for ${service.name}  Container "${id.slice(0, 12)}" ${why}\nEncountered errors while bringing up the project.`,
        );
      for (;;) {
        const { State } = await api.get<ContainerInspect>(`/containers/${encodePathSegment(id)}/json`);
        if (condition === 'service_completed_successfully') {
          if (State.Status === 'exited' && State.ExitCode === 0) break;
          if (State.Status === 'exited') throw refused(`exited with code ${State.ExitCode}.`);
        } else {
          if (!State.Health) throw refused('has no healthcheck configured');
          if (State.Health.Status === 'healthy') break;
          if (State.Health.Status === 'unhealthy' || !State.Running) throw refused('is unhealthy.');
        }
        await process.clock.sleep(pause, process.signal);
        process.signal.throwIfAborted();
      }
    }
  }
}
