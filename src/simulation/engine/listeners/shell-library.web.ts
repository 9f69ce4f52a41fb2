/** Does nothing: in a browser, the extension provides the library before it opens a swarm. */
export const useShellLibrary = (): void => {};
export const loadShellLibrary = async (): Promise<void> => {};
