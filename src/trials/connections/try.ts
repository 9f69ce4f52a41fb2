// Tries one connection of any kind on a copy.
import type { Service } from '../../api';
import { stackOf } from '../../diagnosis/observation';
import { shownText } from '../../formats/credentials';
import { say } from '../../formats/message';
import type { Backend, LabelRoute } from '../../simulation/daemon/guest';
import { traceConnection } from '../../simulation/engine/lab/http';
import { hostAddresses } from '../../simulation/unix';
import type { Declared } from './collect';
import type { Outcome } from './connection';
import type { CopyView, RunningTask } from './copy-view';
import { fails, failsBy, maybeUnused, noTaskOutcome, notChecked, rankOf, unknownSetup, worstOf } from './outcomes';
import { hasUnknownSetup } from './ports';
import { outcomeOfTrace, tryName } from './try-name';

export function tryConnection(copy: CopyView, connection: Declared): Outcome {
  const { kind, service, host, port, backend, isDoubtful } = connection;
  const [task] = copy.tasksOf(service);
  if (!task) return noTaskOutcome(service);
  if (kind === 'port') return tryPort(copy, task, connection);
  if (kind === 'route') return { ...tryRoute(copy, connection), leadsTo: [service] };
  const outcome = backend ? tryBackend(copy, task, backend) : tryName(copy, task, host, port);
  const sure = isDoubtful && outcome.result === 'fails' ? maybeUnused(service, host) : outcome;
  return { ...sure, leadsTo: outcome.leadsTo, question: { from: service, name: host, port } };
}

function tryPort(copy: CopyView, task: RunningTask, { service, port, targetPort, isUdp }: Declared): Outcome {
  if (isUdp) return notChecked(say('Only TCP ports are tried.'));
  const published = port ?? task.container.ports?.find(({ target }) => target === targetPort)?.published;
  if (published === undefined || targetPort === undefined) return unknownSetup(service);
  const response = traceConnection(task.engine, undefined, task.engine.address, published);
  const question = { from: service, name: service, port: targetPort };
  return { ...outcomeOfTrace(copy, response, task, targetPort), leadsTo: [service], question };
}

/** Tries a route on each Traefik proxy. The route works if any proxy serves it. */
function tryRoute(copy: CopyView, { service, declaredAt }: Declared): Outcome {
  const own = copy.service(service);
  const networks = copy.networksOf(own);
  const isNear = (other: Service) => copy.networksOf(other).some((network) => networks.includes(network));
  // A standalone container or a custom image may be another Traefik, which the copy can't query.
  const mayHaveOther = () =>
    networks.some(({ Spec }) => Spec.Attachable) ||
    copy.names.services.some(
      (other) => /traefik(?!\/whoami)/.test(other.Spec.TaskTemplate.ContainerSpec?.Image ?? '') && isNear(other),
    );
  const outcomes = copy.routers.flatMap(({ task, lookUp }) => {
    const route = lookUp(service, declaredAt);
    if (!route) return [];
    const outcome = judgeRoute(copy, task, service, route);
    const proxy = copy.service(task.service);
    const isMeant = isNear(proxy) || stackOf(proxy) === stackOf(own);
    return outcome.result === 'fails' && !isMeant && mayHaveOther() ? [] : [outcome];
  });
  const [best] = outcomes.sort((a, b) => rankOf(a) - rankOf(b));
  return best ?? notChecked(say('No Traefik with known settings takes this route in the copy.'));
}

function judgeRoute(copy: CopyView, proxy: RunningTask, service: string, route: LabelRoute): Outcome {
  if ('ignored' in route)
    return route.ignored === 'not enabled'
      ? fails(
          'proxy-error',
          say("{0} ignores {1}, because it isn't enabled.", proxy.service, service),
          say('Add the label traefik.enable=true below "deploy".'),
        )
      : fails(
          'proxy-error',
          say("{0} doesn't read the labels of the swarm's services.", proxy.service),
          say("Turn on its provider for swarms, and give it a manager's socket."),
        );
  if ('error' in route) {
    const cause = say('{0} drops the route: {1}.', proxy.service, shownText(route.error));
    return route.error.endsWith('port is missing')
      ? fails(
          'missing-port-label',
          cause,
          say('Add the label traefik.http.services.NAME.loadbalancer.server.port, even if no request uses it.'),
        )
      : fails('proxy-error', cause, say('Correct the labels of {0}, or the settings of {1}.', service, proxy.service));
  }
  // All tasks of a service have the same settings, so trying three is enough.
  const backends = route.backends.filter(({ host }) => copy.ownerOf(host) !== proxy.service).slice(0, 3);
  const outcome = worstOf(backends.map((backend) => tryBackend(copy, proxy, backend)));
  if (outcome.code === 'wrong-network' && namesOtherStack(copy, proxy, service)) return unknownSetup(service);
  const question = { from: proxy.service, name: `tasks.${service}`, port: backends[0]?.port };
  return outcome.code === 'wrong-network' || backends.length === 0 ? outcome : { ...outcome, question };
}

/**
 * Returns true if the network that Traefik is told to use, such as `shop_edge`, would match under another stack name. A
 * plan for an empty swarm may only have guessed the stack's name.
 */
function namesOtherStack(copy: CopyView, proxy: RunningTask, service: string): boolean {
  const own = copy.service(service);
  const settings = [...Object.entries(own.Spec.Labels ?? {}).map((label) => label.join('=')), ...proxy.container.argv];
  const named = settings.flatMap((setting) => /\.network=[^_]+_(.+)/i.exec(setting)?.[1] ?? []);
  const shared = copy
    .networksOf(copy.service(proxy.service))
    .filter((network) => copy.networksOf(own).includes(network));
  return (
    copy.earlier?.services.size === 0 &&
    shared.some(({ Spec }) => named.some((key) => Spec.Name === `${stackOf(own)}_${key}`))
  );
}

/** Tries the hop from a proxy to a server behind it. */
function tryBackend(copy: CopyView, proxy: RunningTask, { host, port, kept, trouble, error }: Backend): Outcome {
  const { service, container } = proxy;
  if (hasUnknownSetup(container)) return unknownSetup(service);
  if (trouble) return failsBy(trouble);
  if (error !== undefined)
    return fails(
      'proxy-error',
      say('{0} drops the route: {1}.', service, error),
      say('Add "resolver 127.0.0.11;" to its configuration.'),
    );
  const outcome = tryName(copy, proxy, host, port);
  if (!kept || outcome.result !== 'works' || !outcome.leadsTo) return outcome;
  const present = hostAddresses(container.serverProcess()!, host);
  const address = kept.addresses.find((old) => !present.includes(old));
  if (address === undefined || present.length === 0) return outcome;
  // If the proxy started together with its servers in the copy, its cached addresses depend on the start order and
  // prove nothing.
  const isOlder = copy.trial.isExact || copy.earlier?.tasksOf(service).some((task) => task.container === container);
  const stale = { kind: 'cached-address', proxy: service, name: host, address, setting: kept.setting } as const;
  return { ...(isOlder ? failsBy(stale) : unknownSetup(service)), leadsTo: outcome.leadsTo };
}
