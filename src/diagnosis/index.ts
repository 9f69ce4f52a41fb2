/** Diagnoses real and simulated swarms from the data of the Engine API. */
export { diagnose } from './diagnose';
export type { Diagnosis, Finding, ServiceFinding, Severity, Subject } from './finding';
export type { Observation } from './observation';
export { readObservation } from './read';
export type { ServiceState } from './state';
export { diagnoseService, stateOf } from './state';
