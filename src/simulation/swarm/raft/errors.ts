import { StatusError } from '../status-error';

/** The errors while no leader is reachable: requests first time out, and are later refused (CTRL-4, CTRL-5). */
export const deadlineExceeded = 'context deadline exceeded';
export const lostQuorum =
  "The swarm does not have a leader. It's possible that too few managers are online. " +
  'Make sure more than half of the managers are online.';

/** Raft's own error messages that clients may see (CTRL-6). */
export const raftErrors = {
  lostLeadership: 'raft: failed to process the request: node lost leader status',
  memberUnknown: 'raft: member unknown',
  memberNotRemovable: 'raft: member cannot be removed, because removing it may result in loss of quorum',
  noLeader: 'raft: no elected cluster leader',
  notMember: 'raft: node is not yet part of a raft cluster',
} as const;

export function raftError(text: (typeof raftErrors)[keyof typeof raftErrors]): StatusError {
  return new StatusError('Unknown', text);
}

/** Thrown when a leader without a quorum can't commit. The caller may wait for the outcome (CTRL-5). */
export class UncommittedError extends StatusError {
  constructor() {
    super('DeadlineExceeded', deadlineExceeded);
    this.name = 'UncommittedError';
  }
}
