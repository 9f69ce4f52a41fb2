import type { Cause } from '../cause';

export const ignoredPreference: Cause = {
  code: 'ignored-preference',
  page: {
    title: 'A placement preference has no effect',
    what: 'The scheduler places tasks as if the placement preference did not exist.',
    rule: 'A swarm can spread tasks over the values of a label: `node.labels.NAME` or `engine.labels.NAME`. A preference with any other key has no effect.',
    fix: 'Give the nodes a label, and write `node.labels.NAME` in the placement preference.',
    example: 'preferences:\n  - spread: node.labels.zone',
  },
};
