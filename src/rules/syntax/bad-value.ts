import type { Cause } from '../cause';

export const badValue: Cause = {
  code: 'bad-value',
  errorTexts: [/\bservices\.\S+ must be (?:an? |one of)/i],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  page: {
    title: 'docker stack deploy refuses this value',
    what: 'Docker refuses the whole file because of this value, even if docker compose accepts it.',
    rule: 'Put quotes around CPU counts and around values that can have a unit. Write ports, replicas and modes as numbers. `depends_on` is a plain list of names. Environment variables and labels are strings or numbers, so `true` needs quotes.',
    fix: 'Add or remove the quotes around the value, as the error message says.',
  },
};
