// Decides which services are tried beside their running tasks. A trial may do nothing that the update's first task
// wouldn't do. All decisions here are pure.
import type { Mount, ServiceSpec } from '../../api';
import type { Message } from '../../formats/message';
import { english, say } from '../../formats/message';
import { isPortLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { isDatabase } from '../../observation/data/servers';
import { isRunning, tasksByService } from '../../observation/observation';
import { shortList } from '../../observation/swarm-problem';
import { startsFirst } from '../../rules/updates/next-step';
import type { ClusterView } from '../../stack/checks';
import { runsOnce, toObservation } from '../../stack/releases/lifetime';
import { replacesTasks, specsByName } from '../../stack/releases/state';
import type { TriedConnection } from '../../trials/connections/connection';
import { hasRouteLabels } from '../../trials/connections/roles';
import type { Release } from '../release';

/** With the value `false`, this label of a service turns its trial off. */
export const trialLabel = 'swarmscope.trial';

export interface CalledPort {
  readonly port: number;
  /** The running tasks get the same requests on this port. */
  readonly earlier: number;
}

export interface TrialChoice {
  readonly service: string;
  /** Undefined if the service is tried. */
  readonly whyNot: Message | undefined;
  readonly ports: readonly CalledPort[];
}

/** Returns a choice for each running service whose tasks the release replaces, apart from the jobs. */
export function chooseTrials(
  { history, state }: Pick<Release, 'history' | 'state'>,
  connections: readonly TriedConnection[],
): TrialChoice[] {
  const swarm = toObservation(history.cluster);
  const running = specsByName(history.state);
  const ids = new Map(history.running.map(({ ID, Spec }) => [Spec.Name, ID]));
  const calls = Map.groupBy(connections.flatMap(listCalledPorts), ({ server }) => server);

  return state.flatMap((spec) => {
    const before = running.get(spec.Name);
    if (!before || !replacesTasks(before, spec) || runsOnce(spec, swarm) || spec.Mode?.Replicated?.Replicas === 0)
      return [];

    const called = (calls.get(spec.Name) ?? []).map(({ port }) => port);
    const ports = pairPorts([...new Set([...listStatedPorts(spec), ...called])], listStatedPorts(before));
    const serves = tasksByService(swarm).get(ids.get(spec.Name))?.some(isRunning);
    const whyNot =
      findObstacle(spec, ports.length > 0, history.cluster) ?? (serves ? undefined : say('no task runs now'));
    return { service: spec.Name, whyNot, ports };
  });
}

/** Routes and published ports are in the server's own spec. */
function listCalledPorts({ kind, service, port, leadsTo = [] }: TriedConnection) {
  if ((kind !== 'reference' && kind !== 'upstream') || port === undefined) return [];
  return leadsTo.flatMap((server) => (server === service ? [] : { server, port }));
}

export function listStatedPorts({ Labels, EndpointSpec }: ServiceSpec): number[] {
  const routed = readTraefikLabels(Labels).filter((label) => isPortLabel(label) && label.protocol !== 'udp');
  const published = (EndpointSpec?.Ports ?? []).filter(({ Protocol = 'tcp' }) => Protocol === 'tcp');
  const ports = [...routed.map(({ value }) => Number(value)), ...published.map(({ TargetPort }) => Number(TargetPort))];
  return [...new Set(ports.filter((port) => port > 0))];
}

/** If a release gives a port up and has a new one, it has moved that port. */
function pairPorts(ports: readonly number[], earlier: readonly number[]): CalledPort[] {
  const givenUp = earlier.filter((port) => !ports.includes(port));
  return ports.map((port) => ({ port, earlier: earlier.includes(port) ? port : (givenUp.shift() ?? port) }));
}

const workerName = /[_-](?:worker|consumer|scheduler|cron|beat|queue)s?$/i;
const identityTemplate = /\{\{[^}]*\.(?:Task\.(?:Slot|Name)|Service\.)/;
/** nginx-proxy finds a container by this variable. */
const virtualHost = /^VIRTUAL_HOST(?:_MULTIPORTS)?=/;

/** A read-only mount doesn't stop a program from writing to a socket. An anonymous volume belongs to its task. */
const isWritable = ({ Type, Source, ReadOnly }: Mount): boolean =>
  Type !== 'tmpfs' && Boolean(Source) && (!ReadOnly || Source?.endsWith('.sock') === true);

/** Says why a second copy of a service could do harm, whatever its order of updates. */
export function findRisk(spec: ServiceSpec, isCalled: boolean, cluster: ClusterView): Message | undefined {
  const { ContainerSpec: container = {}, Networks = [] } = spec.TaskTemplate;
  const { Mounts = [], Env = [], Configs = [], Hostname } = container;
  const templated = (cluster.configs ?? []).filter(({ Spec }) => Spec.Templating).map(({ Spec }) => Spec.Name);

  if (isDatabase(container)) return say('it is a database');
  if (Mounts.some(isWritable)) return say('it has writable storage');
  if (workerName.test(spec.Name) || !(isCalled || hasRouteLabels({ Spec: spec })))
    return say('it is a worker, or nothing is known to call it');
  if (
    identityTemplate.test(JSON.stringify([Env, Hostname, Mounts])) ||
    Configs.some(({ ConfigName }) => templated.includes(ConfigName))
  )
    return say('a template gives each task an identity');
  if (Networks.some(({ Target }) => Target === 'host')) return say('it uses the ports of its node');
  return undefined;
}

function findObstacle(spec: ServiceSpec, isCalled: boolean, cluster: ClusterView): Message | undefined {
  if (spec.Labels?.[trialLabel] === 'false') return say('its label turns the trial off');

  const risk = findRisk(spec, isCalled, cluster);
  if (risk) return risk;
  if (spec.TaskTemplate.ContainerSpec?.Env?.some((variable) => virtualHost.test(variable)))
    return say('a proxy would send visitors to the trial');

  const replicas = spec.Mode?.Global ? 1 : Number(spec.Mode?.Replicated?.Replicas ?? 1);
  return startsFirst(spec) || replicas > 1 ? undefined : say('it has neither start-first nor several replicas');
}

/** Returns one sentence for the tried services, and one for each reason against a trial. */
export function describeChoices(choices: readonly TrialChoice[]): Message[] {
  const groups = [...Map.groupBy(choices, ({ whyNot }) => whyNot && english(whyNot)).values()];
  return groups
    .map((same) => ({ whyNot: same[0]?.whyNot, names: shortList(same.map(({ service }) => service)) }))
    .sort((a, b) => Number(Boolean(a.whyNot)) - Number(Boolean(b.whyNot)))
    .map(({ whyNot, names }) =>
      whyNot
        ? say('No trial for {0}: {1}.', names, [whyNot])
        : say('One new task of {0} is tried first, beside the running ones and without visitors.', names),
    );
}
