/** Diagnoses real and simulated swarms from the data of the Engine API. */

export type { Observation } from '../observation/observation';
export type { Diagnosis, ServiceProblem, Subject, SwarmProblem } from '../observation/swarm-problem';
export { diagnose } from './diagnose';
export { readObservation } from './read';
export type { ServiceState } from './state';
export { diagnoseService, stateOf } from './state';
