// A change of the ports of the service `web`, as a plain input.
import type { PortConfig } from '../../../api';
import { serviceOf, taskOf } from '../../../diagnosis/testing/timeline';
import type { ManagerView } from '../../../stack/checks/cluster/cluster-view';
import type { Cause } from '../../cause';
import { buildSwarm, swarmWith } from '../../networks/testing/swarm';
import type { ChangeFacts } from '../../on-copy';
import { factsOf } from '../../testing/change-facts';
import { onCopy } from '../../testing/finders';

interface PortChange extends Pick<ChangeFacts, 'state' | 'undescribedImages'> {
  readonly before?: PortConfig;
  readonly wanted: PortConfig;
  readonly variables?: readonly string[];
  readonly isRevert?: boolean;
  /** The nodes on which it runs now. The swarm has `one` and `two`. */
  readonly runsOn?: readonly string[];
  readonly manager?: ManagerView;
}

export const onPortChange =
  (cause: Cause) =>
  ({ before, wanted, variables = [], isRevert, runsOn = [], manager, ...more }: PortChange): string[] => {
    const task = { ContainerSpec: { Image: 'acme/web', Env: [...variables] } };
    const publishing = (port: PortConfig) => serviceOf('web', { task, EndpointSpec: { Ports: [port] } });
    const after = publishing(wanted);
    const service = {
      name: 'web',
      image: 'acme/web',
      before: before && publishing(before),
      running: runsOn.map((NodeID) => taskOf(after, 'running', 0, 1, { NodeID })),
      wanted: after.Spec,
      after,
      isRevert,
    };

    const { nodes = [] } = buildSwarm(swarmWith({}));
    return onCopy(cause)(factsOf(service, { cluster: { nodes, ...(manager && { manager }) }, ...more }));
  };
