/** Checks stack files before deployment. Each diagnostic code has a help page. */
export { baseFileOf } from './base-file';
export type { StackToCheck } from './check';
export { checkStacks, checkStacksInSteps } from './check';
export type { ClusterView } from './cluster/cluster-view';
export { readCluster } from './cluster/read-cluster';
export type { FileProblem, Fix, Message } from './diagnostic';
export { english, formatMessage } from './diagnostic';
export { groupDiagnostics } from './grouping';
export { readContents } from './rules/files';
