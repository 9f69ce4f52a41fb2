/** The simulation's base: virtual clock, event queue, seeded random numbers and IDs. It has no swarm logic. */
export type { GivenIds, Ids, RequestIds } from './given-ids';
export { Random } from './random';
export { Simulation, type Timer } from './simulation';
export * from './time';
