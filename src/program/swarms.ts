// The commands that need a running swarm but no simulation, built as one bundle.

export { history } from './deploy/history';
export { diff } from './diff';
export { exec } from './exec';
export { exportCommand } from './export';
export { plugin } from './plugin';
export { snapshot } from './snapshot';
