import type { ManagerStatus, Node, TLSInfo } from '../../../api';
import { memoizeByObject } from '../../runtime/once';
import type { StoredNode } from '../../swarm/objects';
import { compact } from './omit';

const specOf = memoizeByObject(({ Name, Labels, Role, Availability }: StoredNode['Spec']) => ({
  ...compact({ Name }),
  Labels: Labels ?? {},
  Role,
  Availability,
}));

const statusOf = memoizeByObject(({ State, Message, Addr }: StoredNode['Status']) => ({
  State,
  ...compact({ Message, Addr }),
}));

/** Adds the swarm's root certificate, which the node trusts, to a node's description. Cached per certificate. */
const describedWith = memoizeByObject((TLSInfo: TLSInfo) =>
  memoizeByObject((description: StoredNode['Description']) => ({ ...description, TLSInfo })),
);

/** Converts a node to its form in `GET /nodes` (ORCH-2). `manager` is its raft status (CTRL-31). */
export function projectNode(node: StoredNode, manager: ManagerStatus | undefined, tls?: TLSInfo): Node {
  return {
    ID: node.ID,
    Version: node.Version,
    CreatedAt: node.CreatedAt,
    UpdatedAt: node.UpdatedAt,
    Spec: specOf(node.Spec),
    Description: node.Description.Hostname && tls ? describedWith(tls)(node.Description) : node.Description,
    Status: statusOf(node.Status),
    ...(manager ? { ManagerStatus: compact(manager) } : {}),
  };
}
