// Reads from Docker's error why a node couldn't create or start a container.
import type { Node, Task } from '../api';
import type { Failures } from './failures';
import { failuresByEnd } from './failures';
import { shortList } from './finding';
import type { Observation } from './observation';
import { byID, nodeNameOf } from './observation';
import { pullErrorIn } from './pull-errors';
import type { ServiceView } from './slots';

export interface Rejection extends Failures {
  readonly kind: 'disk' | 'platform' | 'pull' | 'vxlan' | 'path' | 'other';
  readonly error: string;
}

const fullDisk = /no space left on device/i;
const otherPlatform = /no matching manifest|no match for platform|not match the specified platform|exec format error/;
const missingPath = /bind source path does not exist: (.+)/;

export const missingPathIn = (error: string): string | undefined => missingPath.exec(error)?.[1];

export function rejectionOf(view: ServiceView): Rejection | undefined {
  const found = failuresByEnd('rejected', view);
  if (!found) return undefined;

  const error = found.last.Status.Err ?? '';
  return { ...found, error, kind: classify(error, byID(view.swarm.nodes, found.last.NodeID)) };
}

function classify(error: string, node: Node | undefined): Rejection['kind'] {
  if (fullDisk.test(error)) return 'disk';
  if (node && otherPlatform.test(error)) return 'platform';
  if (pullErrorIn(error)) return 'pull';
  if (error.includes('error creating vxlan interface: file exists')) return 'vxlan';
  return missingPathIn(error) ? 'path' : 'other';
}

/** Names the nodes of some tasks. */
export const listNodesOf = (tasks: readonly Task[], swarm: Observation): string =>
  shortList(tasks.map((task) => nodeNameOf(swarm, task)).sort());
