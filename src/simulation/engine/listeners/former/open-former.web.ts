import { Buffer } from 'node:buffer';
import { formerOpener, frozenModuleLoader } from './frozen';

/** The Node modules that the earlier release's packed simulation requires. */
const modules: Readonly<Record<string, unknown>> = {
  buffer: { Buffer },
  process: { env: {} },
  // Any module required through `createRequire` is an empty stub.
  module: { createRequire: () => () => ({}) },
};

/** Opens journals of format 1 in a browser. */
export const openFormer = formerOpener(
  () => frozenModuleLoader.load!(),
  (name) => modules[name],
);
