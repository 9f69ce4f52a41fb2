// Recognizes the services that Swarmscope runs for a moment, and removes again.
import type { Service } from '../api';
import { probeLabel } from './probed';

/** The label of a service that tries a release beside the running one. Its value is the name of the stack. */
export const trialOfLabel = 'swarmscope.trial-of';

export const isTemporary = ({ Spec: { Labels } }: Pick<Service, 'Spec'>): boolean =>
  Boolean(Labels?.[probeLabel] || Labels?.[trialOfLabel]);
