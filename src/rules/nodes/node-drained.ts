import { say } from '../../formats/message';
import { quoteIfNeeded } from '../../formats/words';
import type { Observation } from '../../observation/observation';
import { isDown } from '../../observation/observation';
import { aboutNode, hostnameOf } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { Sign } from '../in-swarm';

export const nodeDrained: Cause = {
  code: 'node-drained',
  page: {
    title: 'A node gets no tasks',
    what: 'A drained node runs no task, not even one of a global service, and a paused node gets no new one. It stays so after a restart. This is a note, because it may be meant.',
    sample: 'The node node-2 is drained, so it runs no tasks.',
    fix: 'When its maintenance is over, run `docker node update --availability active NODE`. Running tasks don’t move back by themselves.',
    manual: 'doctor.md#problems',
  },
  layer: 'nodes',
  inReport: findIdleNodes,
};

/** A node that is down has a problem of its own. */
function findIdleNodes({ nodes = [] }: Observation): Sign[] {
  return nodes
    .filter((node) => ['drain', 'pause'].includes(node.Spec.Availability ?? '') && !isDown(node))
    .map((node) => {
      const name = hostnameOf(node);
      return {
        level: 'note',
        subject: aboutNode(node),
        message:
          node.Spec.Availability === 'drain'
            ? say('The node {0} is drained, so it runs no tasks.', name)
            : say('The node {0} is paused, so it gets no new tasks.', name),
        evidence: [],
        fix: say('If its maintenance is over, make it active again.'),
        command: `docker node update --availability active ${quoteIfNeeded(name)}`,
        serviceIDs: [],
      };
    });
}
