import type { Cause } from '../cause';

export const rivalPorts: Cause = {
  code: 'rival-stacks',
  level: 'doubt',
  page: {
    title: 'Two stacks publish the same port',
    what: 'Docker refuses the second of them. Nothing in the repository shows that you deploy both, so the plan takes them for alternatives, and tries the second on another port. The clash is a failure if you have a project file, if you name both files, if deploy commands name both, or if one needs an object of the other.',
    fix: 'If you deploy both, change the ports of one. Otherwise, list the stacks that you deploy in `swarmscope.yml`.',
  },
};
