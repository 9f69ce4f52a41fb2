/** The managers' raft cluster: members, quorum, leader and roles (CTRL-1 to 9, 20 to 24, 31). The store is separate. */
export { lostQuorum, UncommittedError } from './errors';
export { leaveRefusal } from './membership';
export { quorum, Raft, type StoredRaft } from './raft';
export { RoleManager } from './role-manager';
