/** Answers "is this well, and if not, why?" from what the Engine API shows, for real and simulated swarms alike. */
export { diagnose } from './diagnose';
export type { Diagnosis, Finding, ServiceFinding, Severity, Subject } from './finding';
export type { Observation } from './observation';
export { read } from './read';
export type { ServiceState } from './state';
export { diagnoseService, stateOf } from './state';
