import type { Cause } from '../cause';

export const missingObject: Cause = {
  code: 'missing-object',
  errorTexts: [/is declared as external, but could not be found|\b(?:secrets?|configs?) not found: /i],
  whileRunning: 'settled',
  page: {
    title: 'The swarm lacks an object that the stack needs',
    what: 'docker stack deploy stops with an error. If the missing object is a secret or config, Docker may already have deployed a part of the stack.',
    rule: 'External objects must exist before the deployment. An external network must have the scope `swarm`, as overlay networks do.',
    fix: 'Create the missing object first: `docker network create -d overlay NAME`, `docker secret create NAME FILE`.',
  },
};
