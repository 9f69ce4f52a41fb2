import type * as machine from './real-engine';

/** A browser can't open sockets. */
export const realEngine: typeof machine.realEngine = () => {
  throw new Error('an editor in a browser cannot connect to an engine');
};
