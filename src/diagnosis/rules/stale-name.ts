import { isTerminal } from '../../api';
import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { aboutNetwork, hostnameOf, shortList } from '../../observation/finding';
import type { Advice } from '../../observation/fixes';
import { restartedNodes, restartLosesQuorum } from '../../observation/nodes';
import type { Observation } from '../../observation/observation';
import { addressesOf, byID, isDown, timeInState } from '../../observation/observation';
import { gossipTime, serviceRecordsOf } from '../../observation/records';
import { fixStaleRecord } from '../../rules/names/stale-record';

/** Finds DNS records that point to tasks that have ended. */
export function staleName(swarm: Observation): Finding[] {
  // Stale records of an engine that has just restarted disappear by themselves.
  if (!swarm.tasks || restartedNodes(swarm).length > 0) return [];
  return (swarm.networks ?? []).flatMap((network): Finding[] => {
    const stale = serviceRecordsOf(network).filter(({ taskID }) => {
      const task = byID(swarm.tasks, taskID);
      return !task || (isTerminal(task.Status.State) && timeInState(task, swarm) > gossipTime);
    });
    if (stale.length === 0) return [];
    const names = new Set(stale.map(({ service }) => service));
    const hosts = stale.map(({ Info }) => Info?.['Host IP'] ?? '?');
    return [
      {
        code: 'stale-name',
        severity: 'error',
        subject: aboutNetwork(network),
        message: say(
          'On the network {0}, a stale DNS record of {1} points to a task that no longer exists, so some connections fail.',
          network.Name,
          shortList(names),
        ),
        evidence: stale
          .slice(0, 5)
          .map(({ EndpointIP, Name }, index) =>
            say('The IP address {0} belonged to the task {1} on {2}.', EndpointIP, Name, hosts[index]!),
          ),
        ...restartEngine(swarm),
        services: (swarm.services ?? []).filter(({ Spec }) => names.has(Spec.Name)).map(({ ID }) => ID),
        cause: swarm.nodes?.find((node) => isDown(node) && hosts.every((host) => addressesOf(node).includes(host)))?.ID,
      },
    ];
  });
}

/** Advises a restart of the queried manager's engine, unless the other managers would lose their quorum. */
function restartEngine(swarm: Observation): Advice {
  const self = byID(swarm.nodes, swarm.self?.NodeID);
  const node = self ? hostnameOf(self) : 'NODE';
  if (restartLosesQuorum(swarm))
    return {
      fix: say(
        'Restarting the engine on {0} would remove the stale DNS record, but the swarm would lose its quorum. First bring back or add a manager.',
        node,
      ),
    };

  return {
    fix: say('{0}. Other nodes may have the stale DNS record too.', [fixStaleRecord({ node })]),
    command: 'sudo systemctl restart docker',
  };
}
