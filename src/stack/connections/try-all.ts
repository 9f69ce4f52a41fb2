// Tries all connections of a copy: once for the doctor, or before and after a change.
import type { Service } from '../../api';
import { isStarting } from '../../daemon/containers/unknown-work';
import type { Backend } from '../../daemon/guest';
import { stackOf } from '../../diagnosis/observation';
import { say } from '../../formats/message';
import type { TrialCluster } from '../trial/trial-cluster';
import type { Declared } from './collect';
import { connectionsOf, isOwnHost } from './collect';
import type { Connection, Outcome, TriedConnection } from './connection';
import { keyOf, notChecked } from './connection';
import { CopyView } from './copy-view';
import type { SwarmNames } from './names';
import { ConnectionTrial, proxyIn } from './try';

/** Further connections are "not checked", to bound the time of a trial. */
export const maxConnections = 2_000;

/** Selects services. A connection counts if it starts or ends at one of them. */
export type ServiceScope = (service: Service) => boolean;

export const inStack =
  (stack: string | undefined): ServiceScope =>
  (service) =>
    stack === undefined || stackOf(service) === stack;

export function withOutcome({ isDoubtful: _, isUdp: __, ...connection }: Declared, outcome: Outcome): TriedConnection {
  return { ...connection, ...outcome };
}

/** Returns the upstreams that a running proxy has read from its configuration. */
function upstreamsOf(copy: CopyView, service: string): (readonly [Connection, Backend])[] {
  const [task] = copy.tasksOf(service);
  const backends = (task && proxyIn(task)?.backends?.()) ?? [];
  return backends
    .filter(({ host }) => /^[\w.-]+$/.test(host) && !isOwnHost(host))
    .map((backend) => {
      const { host, port, declaredAt = 'command' } = backend;
      return [{ kind: 'upstream', service, declaredAt, host, port }, backend];
    });
}

export async function tryAll(copy: CopyView, scope: ServiceScope, earlier?: SwarmNames): Promise<TriedConnection[]> {
  const { names } = copy;
  const trial = new ConnectionTrial(copy, earlier);
  // A change of a Traefik concerns all routes.
  const hasRouter = names.services.some((service) => scope(service) && isTraefik(service));
  const tried = new Map<string, TriedConnection>();
  for (const service of names.services) {
    const isOwn = scope(service);
    const counts = ({ kind, host }: Connection) =>
      kind === 'route'
        ? hasRouter
        : kind !== 'port' && [names, earlier].some((known) => known?.meant(service, host).some(scope));
    const declared = connectionsOf(service, names, earlier).map((connection) => [connection, undefined] as const);
    for (const [connection, backend] of [...upstreamsOf(copy, service.Spec.Name), ...declared]) {
      const key = keyOf(connection);
      if (tried.get(key)?.result === 'fails' || !(isOwn || counts(connection))) continue;
      const isOver = tried.size >= maxConnections;
      const outcome = isOver
        ? notChecked(say('Only the first {0} connections are tried.', maxConnections))
        : trial.try(connection, backend);
      tried.set(key, withOutcome(connection, outcome));
    }
    await copy.trial.yieldToHost();
  }
  return [...tried.values()];
}

export const isTraefik = ({ Spec }: Service): boolean =>
  /(?:^|\/)traefik(?:[:@]|$)/.test(Spec.TaskTemplate.ContainerSpec?.Image ?? '');

/** The longest wait for servers that run but don't listen yet, in virtual milliseconds. */
const startTimeout = 2 * 60_000;

/** Advances the clock until all running servers listen, and returns the copy's view at that time. */
export async function whenListening(trial: TrialCluster): Promise<CopyView> {
  const copy = new CopyView(trial);
  const starts = () => copy.running.some(({ container }) => isStarting(container, trial.clock * 1_000));
  if (!starts()) return copy;
  for (const end = trial.now + startTimeout; starts() && trial.now < end; ) await trial.pass(2_000);
  return new CopyView(trial);
}

/**
 * Tries a copy's connections before a change, without moving its clock. The returned function tries them again, and
 * returns those that exist then, each with its result from `before`. It may advance the clock, so call it last.
 * `isAssumed` selects connections whose earlier state is only assumed, such as those in a snapshot's hidden variables.
 */
export async function tryBeforeChange(
  trial: TrialCluster,
  scope: ServiceScope = () => true,
  isAssumed: (connection: Connection) => boolean = () => false,
): Promise<() => Promise<TriedConnection[]>> {
  const old = new CopyView(trial);
  const results = new Map((await tryAll(old, scope)).map((tried) => [keyOf(tried), tried.result]));
  return async () => {
    const after = await tryAll(await whenListening(trial), scope, old.names);
    return after.map((tried) => {
      const before = isAssumed(tried) ? 'not checked' : results.get(keyOf(tried));
      return before ? { ...tried, before } : tried;
    });
  };
}
