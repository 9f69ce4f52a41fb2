/** Checks stack files before deployment. Each diagnostic code has a help page. */
export { baseFileOf } from './base-file';
export type { ClusterView } from './cluster/cluster-view';
export { readCluster } from './cluster/read-cluster';
export type { FileProblem, Fix, Message } from './diagnostic';
export { english, formatMessage } from './diagnostic';
export { readContents } from './rules/files';
