import type * as machine from './ssh-jump';

/** A page in a browser has no ssh. */
export const findHostKeyAlias: typeof machine.findHostKeyAlias = async () => undefined;
