// The commands that simulate clusters, which share nearly all of their code: one file of the built program.
import '../guests/install';

export { chaos } from './chaos';
export { dockerPlan } from './docker-plan';
export { doctor } from './doctor';
export { plan } from './plan';
