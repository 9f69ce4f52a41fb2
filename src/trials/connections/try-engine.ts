// Tries Traefik's connection to the engine whose labels it reads.
import { say } from '../../formats/message';
import { placeName } from '../../formats/place';
import type { Backend } from '../../simulation/daemon/proxy-routes';
import { isOwnHost } from './collect';
import type { Connection, Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { tryOwnContainer } from './try-server';

export function tryOwnEngine(proxy: RunningTask, engine: Backend): Outcome {
  const outcome = tryOwnContainer(proxy, engine);
  if (outcome.result !== 'fails') return outcome;

  return {
    ...outcome,
    cause: say(
      'The proxy {0} looks for Docker at {1}, which is its own container, so it reads no labels.',
      proxy.service,
      engine.host,
    ),
    fix: say('Remove the endpoint and mount /var/run/docker.sock, or name a socket proxy in it.'),
  };
}

/** Returns a failure for a route in labels that its proxy never reads, because the endpoint is the proxy itself. */
export function failsByEngine(copy: CopyView, { service, declaredIn }: Connection, proxy = ''): Outcome | undefined {
  const [task] = copy.tasksOf(proxy);
  const reading = declaredIn.kind === 'label' ? copy.labelReadingOf(proxy) : undefined;
  if (!task || !reading?.engine || !isOwnHost(reading.engine.host)) return undefined;

  // A second provider may read the other kind of labels.
  const isOnService = copy.service(service).Spec.Labels?.[placeName(declaredIn)] !== undefined;
  if (isOnService !== reading.readsServices) return undefined;

  const outcome = tryOwnEngine(task, reading.engine);
  return outcome.result === 'fails' ? { ...outcome, proxy, leadsTo: [service] } : undefined;
}
