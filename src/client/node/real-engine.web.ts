import type * as machine from './real-engine';

export const realEngine: typeof machine.realEngine = () => {
  throw new Error('an editor in a browser cannot connect to an engine');
};
