import type { Cause } from '../cause';

export const missingProgram: Cause = {
  code: 'missing-program',
  level: 'doubt',
  page: {
    title: 'An image may lack an executable',
    what: 'A task calls an executable that the simulated image doesn’t have. The real image may have it.',
    details: ['The task may install the executable, or Swarmscope’s description of the image may be incomplete.'],
    fix: 'If the real image has the executable, list it under `tools` in a description of the image, and pass that file to `--images`.',
  },
};
