/** Copies the workspace's saved files to the shell's file system. On a desktop there is nothing to copy. */
export const bringFiles = async (): Promise<void> => {};
