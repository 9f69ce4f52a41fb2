/** The behaviour mark, which the build defines. */
declare const SWARMSCOPE_BEHAVIOUR: string | undefined;

/**
 * Identifies the simulation's behaviour; the build derives it from the core's source. A journal whose header has the
 * same mark replays byte for byte. In tests, which run without a build, it is `source`.
 */
export const behaviour: string = typeof SWARMSCOPE_BEHAVIOUR === 'undefined' ? 'source' : SWARMSCOPE_BEHAVIOUR;
