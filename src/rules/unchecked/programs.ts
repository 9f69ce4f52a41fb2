import type { Cause } from '../cause';

export const imitatedPrograms: Cause = {
  code: 'programs',
  isRemark: true,
  isUsualDoubt: true,
  page: {
    title: 'The plan doesn’t run your applications',
    what: 'A simulated container never runs the real code of its image. The plan assumes that your application starts and keeps running.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
};
