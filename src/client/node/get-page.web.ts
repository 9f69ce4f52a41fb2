import type * as machine from './get-page';

export const getPage: typeof machine.getPage = () =>
  Promise.reject(new Error('an editor in a browser cannot connect to a server'));
