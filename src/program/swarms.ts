// The commands that read a running swarm, built as one bundle.

export { history } from './deploy/history';
export { diff } from './diff';
export { exportCommand } from './export';
export { plugin } from './plugin';
export { snapshot } from './snapshot';
