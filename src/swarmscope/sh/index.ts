// The commands around the shell: one file of the built program.
export { restore } from '../restore';
export { test } from '../test';
export { sh } from './command';
