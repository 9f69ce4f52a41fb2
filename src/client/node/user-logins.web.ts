import type * as machine from './user-logins';

/** A page in a browser can't see the user's logins. */
export const userLogins: typeof machine.userLogins = () => async () => undefined;
