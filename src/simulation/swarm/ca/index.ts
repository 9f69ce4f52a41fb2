/**
 * The swarm's certificate authority: root of trust, join tokens, unlock keys, and the creation of clusters and nodes.
 * It uses no real cryptography.
 */
export { normalizedPEM, readAuthority } from './authority';
export { Certificates, type StoredCertificates } from './certificates';
export {
  createCluster,
  defaultClusterSpec,
  joinNode,
  minNodeCertExpiry,
  predefinedLabel,
} from './cluster';
export { newTrustRoot } from './root';
export { nodeTLSInfo, RootRotation } from './root-rotation';
export { sha256 } from './sha256';
export {
  JoinTokenError,
  newJoinToken,
  newUnlockKey,
  parseJoinToken,
  roleOfToken,
} from './tokens';
