import type * as machine from './real-network';

const refuse = (): never => {
  throw new Error('an editor in a browser cannot connect to a server');
};

export const resolveRealHost: typeof machine.resolveRealHost = refuse;
export const sendRealRequest: typeof machine.sendRealRequest = refuse;
