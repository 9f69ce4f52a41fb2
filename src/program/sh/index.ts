// The commands that use the shell, built as one bundle.
export { restore } from '../restore';
export { test } from '../test';
export { sh } from './command';
