/** A browser has no Git. */
export const readCommit = async () => ({ commit: undefined, laterCommits: [] });
