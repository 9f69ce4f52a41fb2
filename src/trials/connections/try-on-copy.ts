// Tries a running swarm's connections on a small copy, which holds only the services that they need.

import type { Service } from '../../api';
import { say } from '../../formats/message';
import { filePlacesIn, inCommand } from '../../formats/place';
import type { ClusterView } from '../../stack/checks';
import type { TrialCluster } from '../copy/trial-cluster';
import type { CopySettings } from '../copy/with-copy';
import type { Declared } from './collect';
import { connectionsInSpec } from './collect';
import type { TriedConnection } from './connection';
import { connectionKey } from './connection';
import type { ServiceHints } from './copy-view';
import { CopyView } from './copy-view';
import { failedContainer, tasksInCopy } from './crashes';
import { maxCopiedServices, OriginalSwarm } from './original';
import { notChecked } from './outcomes';
import { withOutdatedTasks } from './outdated-tasks';
import { startTime, withSmallCopy } from './small-copy';
import { tryConnection } from './try';
import type { ServiceScope } from './try-all';
import { inStack, tryAll, whenListening, withOutcome } from './try-all';

export interface CopyTrialOptions extends CopySettings {
  /** The swarm's nodes, services, tasks and networks. Without the configs' contents, the proxies aren't checked. */
  readonly cluster: ClusterView;
  readonly stack?: string | undefined;
  /** Selects further services outside `stack`. */
  readonly alsoTries?: (service: Service) => boolean;
  /** The most services to copy. */
  readonly maxServices?: number;
}

/** Returns the results of a swarm's or a stack's connections. It makes no copy if there is nothing to try. */
export async function tryOnCopy(options: CopyTrialOptions): Promise<TriedConnection[]> {
  const swarm = new OriginalSwarm(options.cluster, options.state !== undefined);
  const scope = (service: Service) => inStack(options.stack)(service) || Boolean(options.alsoTries?.(service));

  return withOutdatedTasks(swarm, await tryServices(swarm, scope, options), (cluster, names) => {
    const earlier = new OriginalSwarm(cluster, false);
    const near = earlier.relations.withDependents(earlier.services.filter(({ Spec }) => names.has(Spec.Name)));
    return tryServices(earlier, (service) => scope(service) && near.has(service), { ...options, state: undefined });
  });
}

async function tryServices(swarm: OriginalSwarm, scope: ServiceScope, options: CopyTrialOptions) {
  const { state, signal, maxServices = maxCopiedServices } = options;
  const declared = new Map(swarm.services.filter(scope).map((own) => [own, connectionsInSpec(own, swarm.names)]));
  const { clients, copied } = swarm.select(declared, maxServices);
  const tooMany = notChecked(
    say(
      'A copy of the swarm holds at most {0} services, and this check needs more. Choose a single stack.',
      maxServices,
    ),
  );
  const hintsOf: ServiceHints = (name) => ({ nodes: swarm.nodesOf(name) });
  const ask = (trial: TrialCluster) => tryDespiteCrashes(trial, copied, clients, signal, hintsOf);
  const tried = clients.size > 0 ? await withSmallCopy(options, swarm, copied, ask) : [];

  const found = new Map(tried.filter(({ service }) => clients.has(service)).map((own) => [connectionKey(own), own]));
  for (const [{ Spec }, connections] of declared) {
    const missed = clients.has(Spec.Name)
      ? notChecked(say("The service {0} couldn't be copied to the simulation.", Spec.Name), undefined, 'send-request')
      : tooMany;
    for (const connection of connections)
      if (!found.has(connectionKey(connection))) found.set(connectionKey(connection), withOutcome(connection, missed));
  }
  // Even an exact copy has a stand-in for a crashing server, so a success always needs the original's confirmation.
  return [...found.values()].map((connection) =>
    state && connection.result !== 'works' ? connection : swarm.confirm(connection),
  );
}

/** Tries the connections of `clients`, even if some of `copied` crash. It changes the copy for that. */
export async function tryDespiteCrashes(
  trial: TrialCluster,
  copied: readonly Service[],
  clients: ReadonlySet<string>,
  signal?: AbortSignal,
  hintsOf?: ServiceHints,
): Promise<TriedConnection[]> {
  const started = new CopyView(trial);
  const failing = copied.filter((service) => isFailing(started, service));
  const upstreams = failing.flatMap((proxy) => lostUpstreamOf(trial, proxy));

  // Replace each program that doesn't stay up with a plain server, so that the connections of a crashing client can
  // be tried too.
  for (const { Spec } of failing) trial.changePrecedents(Spec.Name, () => [{ Kind: 'runs', When: {} }]);
  if (failing.length > 0) await trial.pass(startTime);
  signal?.throwIfAborted();

  const copy = await whenListening(trial, undefined, hintsOf);
  const lost = upstreams.map((upstream) => withOutcome(upstream, tryConnection(copy, upstream)));
  const isLost = ({ service, host }: TriedConnection) =>
    lost.some((one) => one.service === service && one.host === host);
  const others = await tryAll(copy, ({ Spec }) => clients.has(Spec.Name));
  return [...others.filter((connection) => !isLost(connection)), ...lost];
}

/** Returns true if none of a service's tasks runs. It asks the containers, because a task's status lags. */
function isFailing(copy: CopyView, service: Service): boolean {
  return tasksInCopy(copy.trial, service).length > 0 && copy.tasksOf(service.Spec.Name).length === 0;
}

/** Matches the errors with which nginx and HAProxy refuse to start, and captures the name that doesn't resolve. */
const lostUpstream = /(?:host not found in upstream "|could not resolve address ')([\w.-]+)/;

/**
 * Finds the unresolvable upstream that stops a proxy in the copy. The real proxy may still run, because it started
 * earlier.
 */
function lostUpstreamOf(trial: TrialCluster, proxy: Service): Declared[] {
  const line = failedContainer(trial, proxy)?.written.find(({ text }) => lostUpstream.test(text))?.text;
  if (!line) return [];
  const declaredIn = filePlacesIn(line)[0]?.place ?? inCommand;
  return [{ kind: 'upstream', service: proxy.Spec.Name, declaredIn, host: lostUpstream.exec(line)![1]! }];
}
