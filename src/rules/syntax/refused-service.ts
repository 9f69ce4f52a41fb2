import type { Cause } from '../cause';

export const refusedService: Cause = {
  code: 'refused-service',
  errorTexts: [
    /(?:TaskSpec|ContainerSpec): (?!image|.* is not a valid repository)|invalid (?:cpu|memory) value/i,
    /must (?:not be negative|be non-negative)|Jobs may not have an update config|have a conflicting target|malformed (?:file )?\w+ reference/i,
    /cannot be explicitly attached to the ingress network/i,
  ],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'Docker refuses this service',
    what: 'The deployment stops at this service. Docker doesn’t remove the networks, services and other objects that were already created.',
    rule: 'The error message comes directly from docker stack deploy or the engine.',
    fix: 'Correct the setting that the error message names.',
  },
};
