import type { Cause } from '../cause';

export const incompleteCopy: Cause = {
  code: 'uncopied',
  level: 'doubt',
  page: {
    title: 'The copy of the swarm is incomplete',
    what: 'Swarmscope couldn’t copy an object, or a service doesn’t run on the copy of the swarm. The plan may miss outages and lost data in that part.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
};
