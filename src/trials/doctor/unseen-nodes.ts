// Says in one line which nodes a report didn't see, and what it lacks for that reason.

import type { Service } from '../../api';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { compareNatural } from '../../formats/natural';
import type { NodeTopic, Observation } from '../../observation/observation';
import { attachmentsOf, byID } from '../../observation/observation';
import { hostnameOf, shortList } from '../../observation/swarm-problem';

const wordings: Readonly<Record<NodeTopic, (services: string) => Message>> = {
  health: (services) => say('the health checks of {0}', services),
  kill: (services) => say('the reason why {0} was killed', services),
  files: (services) => say('the mounted files of {0}', services),
  memory: (services) => say('the memory use of {0}', services),
  volumes: (services) => say('the volumes of {0}', services),
  ports: (services) => say('the ports of {0}', services),
};

export const allTopics = Object.keys(wordings) as NodeTopic[];

/** The topics that explain a failure or decide a route. The others would add a line to each good deployment. */
export const urgentTopics: readonly NodeTopic[] = ['health', 'kill', 'files'];

/** Returns a test for the proxies that are among some services, or share a network with them. */
export function isNearTo(services: readonly Service[]): (proxy: Service) => boolean {
  const networks = new Set(services.flatMap(attachmentsOf).map(({ Target }) => Target));
  return (proxy) => services.includes(proxy) || attachmentsOf(proxy).some(({ Target }) => networks.has(Target));
}

export function describeUnseenNodes(
  swarm: Observation,
  services: readonly Service[],
  topics: readonly NodeTopic[],
): Message[] {
  const own = new Set(services);
  const isNear = isNearTo(services);
  const gaps = (swarm.unseen ?? [])
    .filter(({ topic }) => topics.includes(topic))
    .flatMap(({ nodeID, serviceIDs, topic, reason }) => {
      const node = byID(swarm.nodes, nodeID);
      return serviceIDs
        .flatMap((id) => byID(swarm.services, id) ?? [])
        .filter((service) => (topic === 'files' ? isNear(service) : own.has(service)))
        .map(({ Spec }) => ({ node: node ? hostnameOf(node) : nodeID, service: Spec.Name, topic, reason }));
    })
    .sort((a, b) => compareNatural(a.node, b.node) || compareNatural(a.service, b.service));
  const [first] = gaps;
  if (!first) return [];

  const byTopic = Map.groupBy(gaps, ({ topic }) => topic);
  const lacks = topics.flatMap((topic) => {
    const names = byTopic.get(topic)?.map(({ service }) => service);
    return names ? wordings[topic](shortList(names, 3)) : [];
  });
  const nodes = shortList(gaps.map(({ node }) => node));
  return [say("Swarmscope didn't see {0}, so the report lacks {1}. {2}", nodes, lacks, [first.reason])];
}
