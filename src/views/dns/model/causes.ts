/** Explains why a DNS name doesn't resolve, and offers a fix for each cause. */

import type { Service, Trouble } from '../../../api';
import { closestSpelling } from '../../../formats/spelling';
import { isRunning } from '../../../observation/observation';
import { shortList } from '../../../observation/swarm-problem';
import { ownNameTooLate } from '../../../rules/names/own-name-too-late';
import { gossipPortClosed } from '../../../rules/networks/gossip-port-closed';
import { shortName as nameInStack, stackLabel } from '../../../stack/convert/namespace';
import { explainMissingAlias, explainNoSharedNetwork } from '../../../trials/connections/name-failures';
import { testCauses } from '../../../trials/connections/symptoms/test-causes';
import { t } from '../../model/l10n';
import { isByDesign, troubleText } from '../../model/trouble-text';
import type { Asker, Cause, Fix } from '../protocol';
import type { Directory } from './directory';
import type { UnreachedName } from './join-fix';
import { proposeJoin } from './join-fix';
import { describeOutcome, findMapCause } from './map-cause';
import { shortName } from './names';
import { storeOffText } from './program-answer';

const same = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();
const stackOf = (service: Service | undefined): string => service?.Spec.Labels?.[stackLabel] ?? '';

export const lookUpNameFix = (name: string): Fix => ({ kind: 'ask', label: t('Look Up {0}', name), change: { name } });

/**
 * Converts the network problems that the simulation found during a lookup or request to causes for display. Problems
 * with the same fix, such as one closed port on several paths, become one cause.
 */
export function troubleCauses(troubles: readonly Trouble[] = []): Cause[] {
  const all = troubles.map((trouble) => ({ trouble, ...troubleText(trouble, t) }));
  const byFix = Map.groupBy(all, ({ trouble, fix }) => `${trouble.kind} ${fix}`);

  return [...byFix.values()].map((cases) => {
    const { trouble, cause, fix } = cases[0]!;
    const otherNodes = cases.slice(1).flatMap((one) => ('to' in one.trouble ? one.trouble.to : []));
    const text =
      otherNodes.length > 0
        ? `${cause} ${t('The same goes for {0}.', shortList(otherNodes))}`
        : cases.map((one) => one.cause).join(' ');
    const brief = trouble.kind === gossipPortClosed.code ? t('no gossip') : undefined;
    return { text, brief, topic: trouble.kind, advice: fix, isNote: isByDesign(trouble) };
  });
}

/** Explains why a name doesn't resolve. Returns undefined if the cluster has no such or similar name. */
export function unknownNameCause(name: string, asker: Asker, directory: Directory): Cause | undefined {
  const inSpecs = explainFromSpecs(name, asker, directory);
  const onMap = inSpecs?.isNote ? undefined : findMapCause({ name }, asker, directory);
  return onMap ? { ...inSpecs, ...onMap } : inSpecs;
}

/** Explains a name that nothing in the cluster resembles. */
export function unusedNameCause(outcome: string, asker: Asker, { era, isStoreOff }: Directory): Cause {
  const isAnswered = outcome === 'NXDOMAIN' || outcome === 'NODATA';
  const outside = isAnswered ? undefined : t('The DNS servers outside the swarm didn’t answer either.');
  if (era === '1.12') return { text: t('No service, alias or container has this name.'), advice: outside };

  const text =
    era === '1.9'
      ? t(
          'The file /etc/hosts of {0} lacks this name. Docker 1.9 lists only running containers, without aliases.',
          asker.name,
        )
      : t(
          'The node {0} knows no running container with this name or alias on the networks of {1}.',
          asker.node,
          asker.name,
        );
  return { text, brief: t('unknown name'), advice: isStoreOff ? storeOffText() : outside };
}

/** A container on the host's network can't join another one, so the usual advice is of no use. */
function hostNetworkCause(
  server: string,
  isServerOnHost: boolean,
  asker: Asker,
  directory: Directory,
): Cause | undefined {
  const own = directory.serviceOf(asker);
  const client = own?.Spec.Name ?? shortName(asker.name);
  const isClientOnHost = asker.networks.includes('host') || Boolean(own && directory.isOnHostNetwork(own));
  if (!isServerOnHost && !isClientOnHost) return undefined;

  const networksOf = (isOnHost: boolean) => (isOnHost ? ['host'] : []);
  const outcome = explainNoSharedNetwork(
    server,
    client,
    server,
    networksOf(isServerOnHost),
    networksOf(isClientOnHost),
  );
  return { ...describeOutcome(outcome), brief: t('host network') };
}

/** Tests the causes of a name that a service has on a network of the asking container. */
function explainSilentName(host: string, server: Service, asker: Asker, directory: Directory): Cause | undefined {
  const { state } = directory;
  const client = directory.serviceOf(asker);
  if (!client) return noRunningTaskCause(server, directory) ?? missingGossipCause(server, asker);

  const services = [...new Set([client, server])];
  const tasks = services.flatMap(({ ID }) => state.tasksOfService(ID));
  const swarm = { now: 0, services, tasks, nodes: state.nodes.values(), networks: state.networks.values() };
  const task = tasks.find(({ ID }) => asker.name.endsWith(ID));
  const { confirmed, suspects } = testCauses({ answer: 'unresolved', host, task }, client, swarm);

  if (confirmed?.code === ownNameTooLate.code)
    return { ...describeOutcome({ cause: confirmed.message, fix: confirmed.fix }), brief: t('no task') };
  const mayLackGossip = suspects.some(({ code }) => code === gossipPortClosed.code);
  return noRunningTaskCause(server, directory) ?? (mayLackGossip ? missingGossipCause(server, asker) : undefined);
}

/** Finds the buttons for any name, and the cause for a name that isn't on the map. */
function explainFromSpecs(question: string, asker: Asker, directory: Directory): Cause | undefined {
  const [, tasks = '', name = ''] = /^(tasks\.)?(.*?)\.?$/is.exec(question)!;
  const near = directory.networksOf(asker);
  const own = directory.serviceOf(asker);
  const hosts = own?.Spec.TaskTemplate.ContainerSpec?.Hosts ?? [];
  if (['localhost', ...hosts.flatMap((line) => line.split(/\s+/).slice(1))].some((host) => same(host, name)))
    return { text: t('Processes find {0} in the container’s /etc/hosts, and don’t ask the DNS.', name), isNote: true };

  // Several services may have the name. Prefer one in the querying container's stack, then one on a shared network.
  const ranked = directory.services
    .map((service) => {
      const all = directory.memberships(service);
      const shared = all.filter(({ network }) => near.includes(network.Name));
      const { Name } = service.Spec;
      const names = [Name, nameInStack(stackOf(service), Name), ...all.flatMap((membership) => membership.names)];
      return {
        service,
        all,
        shared,
        names,
        rank: Number(stackOf(service) === stackOf(own)) * 2 + Number(shared.length > 0),
      };
    })
    .sort((a, b) => b.rank - a.rank);
  const named = (wanted: string) => ranked.find(({ names }) => names.some((candidate) => same(candidate, wanted)));

  const [host = '', ...domain] = name.split('.');
  const suffix = domain.join('.');
  const found = named(name) ?? (directory.network(suffix) && named(host));
  if (found) {
    const { service, shared } = found;
    const { Name } = service.Spec;
    const answers = (names: readonly string[], network: string) =>
      names.some((alias) => same(alias, name) || same(`${alias}.${network}`, name));
    if (shared.some(({ names, network }) => answers(names, network.Name)))
      return explainSilentName(question, service, asker, directory);

    const network = shared[0]?.network.Name;
    if (network === undefined) {
      const onHost = hostNetworkCause(Name, directory.isOnHostNetwork(service), asker, directory);
      if (onHost) return onHost;

      const cause = noSharedNetwork({ name: question, asker, server: service, answers }, directory);
      return { ...cause, brief: t('no shared network') };
    }

    const words = suffix
      ? { text: t('On the shared network {0}, the service is called {1}.', network, Name) }
      : describeOutcome(explainMissingAlias(Name, name, network));
    return { ...words, brief: t('another name'), fixes: [lookUpNameFix(tasks + Name)] };
  }

  const container = directory.askers.find(
    (candidate) => same(candidate.name, name) || same(shortName(candidate.name), name),
  );
  if (container && !same(container.name, name))
    return {
      text: t('To look up a single task, use its full name, which ends in the task’s ID.'),
      fixes: [lookUpNameFix(container.name)],
    };
  if (container && !tasks) return whyContainerUnknown(container, asker, directory);

  if (directory.network(name)?.Name === name)
    return {
      text:
        directory.era === '1.12'
          ? t('{0} is a network, and only services and containers have names in the DNS.', name)
          : t('{0} is a network, and only the names of containers resolve.', name),
      brief: t('a network'),
    };

  const spelled = name.replace(/[._-]\d+$/, '').replace(/[.-]/g, '_');
  const prefixed =
    ranked.find(({ service: { Spec }, service }) => {
      const stack = stackOf(service);
      const forms = [Spec.Name, `${nameInStack(stack, Spec.Name)}_${stack}`];
      return stack !== '' && forms.some((form) => same(form.replaceAll('-', '_'), spelled));
    }) ?? named(name.replace(/^[^_]*_/, ''));
  if (prefixed && stackOf(prefixed.service)) {
    const { Name } = prefixed.service.Spec;
    const text = t(
      'The stack {0} adds its name as a prefix to its services, so this container must look up the name {1}.',
      stackOf(prefixed.service),
      Name,
    );
    return { text, brief: t('another name'), fixes: [lookUpNameFix(tasks + Name)] };
  }

  const reachable = ranked.flatMap(({ shared }) =>
    shared.flatMap(({ names, network }) =>
      names.flatMap((alias) => [alias, `tasks.${alias}`, `${alias}.${network.Name}`]),
    ),
  );
  const others = [...ranked.flatMap(({ names }) => names), ...directory.askers.map((other) => other.name)];
  const meant =
    reachable.find(
      (candidate) => suffix !== '' && candidate.startsWith(`${host}.`) && candidate.endsWith(`_${suffix}`),
    ) ??
    prefixed?.service.Spec.Name ??
    closestSpelling(name, [...reachable, ...others]);
  return meant === undefined
    ? undefined
    : { text: t('Did you mean {0}?', tasks + meant), brief: t('misspelt?'), fixes: [lookUpNameFix(tasks + meant)] };
}

/** Explains why a service has no running task. Returns undefined if it has one. */
export function noRunningTaskCause({ ID, Spec }: Service, { state }: Directory): Cause | undefined {
  const tasks = state.tasksOfService(ID).sort((a, b) => (a.CreatedAt < b.CreatedAt ? 1 : -1));
  if (tasks.some(isRunning)) return undefined;
  if (Spec.Mode?.Replicated?.Replicas === 0) {
    return {
      text: t('{0} is scaled to 0, and a service without tasks has no DNS record.', Spec.Name),
      brief: t('no task'),
      fixes: [{ kind: 'command', label: t('Scale {0}…', Spec.Name), command: 'scaleService', service: ID }],
    };
  }
  const error = tasks.find(({ Status }) => Status.Err)?.Status.Err;
  const isIn = (taskState: string) => tasks.some(({ Status }) => Status.State === taskState);
  const advice = error
    ? t('The last error: {0}', error)
    : isIn('starting')
      ? t('A task is starting. It is added to the DNS when its health check succeeds.')
      : isIn('complete')
        ? t('The container’s command exits by itself. A service needs a command that keeps running.')
        : t('No task has started yet.');
  const hasRun = tasks.some(({ Status }) => Status.ContainerStatus?.ContainerID);
  const fix: Fix = hasRun
    ? { kind: 'command', label: t('Show the Logs of {0}', Spec.Name), command: 'showLogs', service: ID }
    : { kind: 'command', label: t('Change {0}…', Spec.Name), command: 'updateService', service: ID };
  return {
    text: t('{0} has no healthy task, and the DNS lists only healthy tasks.', Spec.Name),
    brief: t('no task'),
    advice,
    fixes: [fix],
  };
}

export function missingGossipCause({ Spec }: Service, { node }: Asker): Cause {
  return {
    text: t('{0} runs, but the node {1} has no DNS record of its tasks on the shared network.', Spec.Name, node),
    topic: 'missing record',
    advice: t('Wait for any update to finish. If the problem remains, check port 7946 between the nodes.'),
  };
}

/** Explains that the querying container shares no network with the service. */
function noSharedNetwork(unreached: UnreachedName, directory: Directory): Cause {
  const { name, asker, server } = unreached;
  const { Name } = server.Spec;
  const there = directory.memberships(server).map(({ network }) => network.Name);
  const own = directory.serviceOf(asker);

  const joined = own && directory.memberships(own).find(({ network }) => there.includes(network.Name));
  if (own && joined)
    return {
      text: t(
        'The service {0} is joining the network {1}. Its new tasks will be able to resolve the name.',
        own.Spec.Name,
        joined.network.Name,
      ),
    };

  const client = own?.Spec.Name ?? shortName(asker.name);
  const outcome = explainNoSharedNetwork(name, client, Name, there);
  const fix = proposeJoin(unreached, outcome, directory);
  const fixes = fix && [fix];
  if (own && own !== server) return { ...describeOutcome(outcome), fixes };

  const advice = own
    ? t('Services find each other by name only on an overlay network that they share.')
    : t('Put both containers on the same overlay network. A standalone container needs an attachable network.');
  return { text: noSharedNetworkText(Name, there, client, directory.networksOf(asker)), advice, fixes };
}

function whyContainerUnknown(container: Asker, asker: Asker, directory: Directory): Cause {
  const [there, here] = [directory.networksOf(container), directory.networksOf(asker)];
  const name = shortName(container.name);
  const common = there.filter((network) => here.includes(network));
  if (common.some((network) => directory.isShared(network, container, asker)))
    return unannouncedContainerCause(container, asker, directory);
  if (common.length > 0)
    return {
      text: t('{0} runs on {1}, and each node has its own network {2}.', name, container.node, common[0]!),
      brief: t('no shared network'),
      advice: t('Only an overlay network spans several nodes.'),
    };

  const onHost = hostNetworkCause(name, container.networks.includes('host'), asker, directory);
  return (
    onHost ?? {
      text: noSharedNetworkText(name, there, shortName(asker.name), here),
      brief: t('no shared network'),
      advice: t('Put both containers on a network that you have created. The default bridge doesn’t resolve names.'),
    }
  );
}

function unannouncedContainerCause(container: Asker, { node }: Asker, { era, isStoreOff }: Directory): Cause {
  const name = shortName(container.name);
  if (era === '1.12')
    return {
      text: t(
        'The container {0} runs on {1}, but {2} has no DNS record of this container.',
        name,
        container.node,
        node,
      ),
    };

  return {
    text: t('The container {0} runs on {1}, but {2} hasn’t learned its name.', name, container.node, node),
    brief: t('key-value store'),
    advice: isStoreOff ? storeOffText() : t('Nodes share names through the key-value store, so both have to reach it.'),
  };
}

function noSharedNetworkText(name: string, there: readonly string[], asker: string, here: readonly string[]): string {
  if (there.length === 0) return t('{0} isn’t on any network that you created, so it has no name in the DNS.', name);
  if (here.length === 0) return t('{0} isn’t on any network that you created, so it can’t find other services.', asker);
  return t('No shared network: {0} is on {1}, and {2} is on {3}.', name, there.join(', '), asker, here.join(', '));
}
