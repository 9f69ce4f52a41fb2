import type { Example } from '../check/testing/example';
import { service } from '../check/testing/example';

export const examples: readonly Example[] = [
  { bad: service('environment: {A: true}'), marks: 'true', fine: service('environment: {A: "true", B: yes, C: 1}') },
  {
    bad: service('deploy: {resources: {limits: {cpus: 0.5}}}'),
    marks: '0.5',
    fine: service('deploy: {resources: {limits: {cpus: "0.5"}}}'),
  },
  {
    bad: service('deploy: {resources: {limits: {memory: lots}}}'),
    marks: 'lots',
    fine: service('deploy: {resources: {limits: {memory: 1.5G}}}'),
  },
  {
    bad: service('ports: ["0:8080:80"]'),
    marks: '"0:8080:80"',
    fine: service('ports: ["$NOBODY:$UNKNOWN:80"]'),
  },
];
