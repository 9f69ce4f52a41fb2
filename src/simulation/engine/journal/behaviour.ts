/** A fingerprint of the simulation's source, which the build defines. */
declare const SWARMSCOPE_BEHAVIOUR: string | undefined;

/**
 * A fingerprint of the simulation's behaviour, which the build derives from the core's source. A journal whose header
 * has the same fingerprint replays byte for byte. In tests, which run without a build, it is `source`.
 */
export const behaviour: string = typeof SWARMSCOPE_BEHAVIOUR === 'undefined' ? 'source' : SWARMSCOPE_BEHAVIOUR;
