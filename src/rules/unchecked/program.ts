import type { Cause } from '../cause';

export const unsimulatedProgram: Cause = {
  code: 'program',
  level: 'doubt',
  page: {
    title: 'A process needs something that isn’t simulated',
    what: 'A container’s process exits on the copy of the swarm, because the simulation lacks a file or a feature. It may work in your real swarm.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
};
