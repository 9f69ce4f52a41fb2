/** A browser reaches no real swarm, and so has saved none of its states. */
export const readSavedStates = async (): Promise<undefined> => undefined;
