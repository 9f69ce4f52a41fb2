import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { sameSpec } from '../../simulation/swarm/orchestrator/spec-equality';
import { nodesFor } from '../../stack/change/changed-service';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf, unprovenServices } from '../on-copy';
import { listHostnames } from '../unchecked/open-settings';

export const hostPortInUse: Cause = {
  code: 'host-port',
  level: 'doubt',
  decidedBy: ['mode', 'placement', 'ports', 'replicas'],
  page: {
    title: 'A host port may be in use',
    what: 'The service publishes a port in host mode. Docker’s API doesn’t show whether another process on a node already uses that port.',
    fix: 'Run `ss -lntu` on the nodes that the report names, and check that the port is free.',
  },
  onCopy: findUnprovenPorts,
};

/** A manager reports only the ports of its own containers. */
function* findUnprovenPorts(facts: ChangeFacts): Generator<Problem> {
  const { cluster } = facts;
  for (const { name, before, wanted, running } of unprovenServices(facts)) {
    for (const port of wanted.EndpointSpec?.Ports ?? []) {
      if (port.PublishMode !== 'host' || !port.PublishedPort) continue;

      const holders = before?.Spec.EndpointSpec?.Ports?.some((old) => sameSpec(old, port)) ? running : [];
      const known = new Set([
        cluster?.manager?.ports && cluster.manager.nodeID,
        ...holders.map(({ NodeID }) => NodeID),
      ]);
      const others = nodesFor(wanted, cluster).filter(({ ID }) => !known.has(ID));
      if (others.length === 0) continue;

      const message = say(
        'Swarmscope doesn’t know whether the host port {0} of {1} is free on {2}.',
        port.PublishedPort,
        name,
        listHostnames(others),
      );
      yield doubtOf(hostPortInUse, [name], message);
    }
  }
}
