import type * as machine from './commit';

export const listBases: typeof machine.listBases = async () => [];

export const planAgainstCommit: typeof machine.planAgainstCommit = async () => {
  throw new Error("A browser can't run Git. Choose another swarm for plans.");
};
