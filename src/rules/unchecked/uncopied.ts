import { say } from '../../formats/message';
import { verbatim } from '../../observation/swarm-problem';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';

export const incompleteCopy: Cause = {
  code: 'uncopied',
  level: 'doubt',
  hidesEffects: true,
  page: {
    title: 'The copy of the swarm is incomplete',
    what: 'Swarmscope couldn’t copy an object, or a service doesn’t run on the copy of the swarm. The plan may miss outages and lost data in that part.',
    fix: 'After you deploy, run `swarmscope doctor --wait STACK` to watch the new tasks.',
  },
  onCopy: findGapsOfCopy,
};

function* findGapsOfCopy({ outside = [], uncopied = [] }: ChangeFacts): Generator<Problem> {
  for (const name of outside) {
    const message = say(
      'Swarmscope doesn’t know what happens to {0}, whose tasks don’t run in the simulated copy.',
      name,
    );
    yield doubtOf(incompleteCopy, [name], message);
  }
  for (const error of uncopied) yield doubtOf(incompleteCopy, [], verbatim(error));
}
