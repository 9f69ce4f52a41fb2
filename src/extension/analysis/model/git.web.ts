import type * as machine from './git';

export const listBases: typeof machine.listBases = async () => [];

export const openCommit: typeof machine.openCommit = async () => {
  throw new Error("A browser can't run Git. Choose another swarm for plans.");
};
