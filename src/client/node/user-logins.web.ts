import type * as machine from './user-logins';

export const userLogins: typeof machine.userLogins = () => async () => undefined;
