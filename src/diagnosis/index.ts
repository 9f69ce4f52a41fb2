/** Answers "is this well, and if not, why?" from what the Engine API shows, for real and simulated swarms alike. */
export { diagnose } from './diagnose';
export type { Diagnosis, Finding, ServiceFinding, Severity, Subject } from './finding';
export type { Observation } from './observation';
export { read } from './read';
export { diagnoseService } from './service-rules';
