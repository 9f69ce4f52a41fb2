import type { Cause } from '../cause';

export const badName: Cause = {
  code: 'bad-name',
  errorTexts: [
    /name must be (?:valid as a DNS name component|63 characters or fewer|provided)|invalid name, only 64|invalid stack name/i,
  ],
  isAboutFile: true,
  whileRunning: 'settled',
  page: {
    title: 'The engine refuses this name',
    what: 'The deployment stops at this service. Docker doesn’t remove the networks, services and other objects that were already created.',
    rule: 'The full name of a service is the name of the stack, an underscore and the name of the service. It has letters, digits, dashes and underscores, starts and ends with a letter or digit, and has at most 63 characters.',
    fix: 'Choose a shorter service name without dots.',
  },
};
