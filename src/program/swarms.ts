// The commands that need a running swarm but no simulation, built as one bundle.

export { history } from './deploy/history';
export { diff } from './diff';
export { exec } from './exec';
export { exportCommand } from './export';
export { logs } from './logs/command';
export { plugin } from './plugin';
export { snapshot } from './snapshot';
export { status } from './status/command';
