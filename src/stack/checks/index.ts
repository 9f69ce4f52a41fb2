/** What the rules of `check` read: a stack with the places of its values, the files beside it, and a swarm. */
export { baseFileOf } from './base-file';
export type { ClusterView } from './cluster/cluster-view';
export { readCluster } from './cluster/read-cluster';
export { readContents } from './contents';
export type { FileProblem, Message } from './file-problem';
export { english, formatMessage } from './file-problem';
