import type { Cause } from '../cause';

export const overrideFile: Cause = {
  code: 'override-file',
  isAboutFile: true,
  page: {
    title: 'This file overrides another one',
    what: 'The file isn’t a whole stack, so Swarmscope checked it together with the base file beside it.',
    rule: 'docker stack deploy reads only the files that `-c` names. Unlike docker compose, it doesn’t look for an override file.',
    fix: 'Pass both files when you deploy, the base file first. To check other files together, pass each with `-c`.',
  },
};
