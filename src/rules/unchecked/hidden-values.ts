import type { Cause } from '../cause';

export const valuesHidden: Cause = {
  code: 'hidden-values',
  isRemark: true,
  page: {
    title: 'The snapshot hides a value',
    what: 'A snapshot leaves out values that may be credentials, so the plan can’t tell whether they change.',
    fix: 'Plan against the running swarm with `--context` or `--host`.',
  },
};
