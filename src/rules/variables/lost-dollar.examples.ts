import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('command: "echo $? $SET"'), marks: '$', fine: service('command: "echo $$? $SET $$$$1"') },
  {
    bad: service('labels: ["users=admin:$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21"]'),
    marks: '$apr1$r/k/4P2u$ymeak2FN1yJW9YQdyLCT21',
    fine: service('labels: ["users=admin:$$apr1$$r/k/4P2u$$ymeak2FN1yJW9YQdyLCT21"]'),
  },
  {
    bad: service('labels: ["users=admin:$2y$05$Kx.abcdefghijklmnopqrstu"]'),
    marks: '$2y$05$Kx.abcdefghijklmnopqrstu',
    fine: service('labels: ["users=admin:$$2y$$05$$Kx.abcdefghijklmnopqrstu"]'),
  },
];
