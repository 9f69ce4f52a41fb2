import type * as machine from './user-ignores';

export const readUserIgnores: typeof machine.readUserIgnores = async () => '';
