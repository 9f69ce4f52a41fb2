import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { findPortRace } from '../../stack/change/moved-ports';
import type { Cause } from '../cause';
import type { ChangeFacts } from '../on-copy';
import { doubtOf } from '../on-copy';

export const serviceOrder: Cause = {
  code: 'service-order',
  level: 'doubt',
  page: {
    title: 'A port moves between services',
    what: 'Docker deploys services in random order, and refuses the new owner of a port while the old owner still publishes it. The plan therefore also counts the deployment as refused.',
    fix: 'Deploy twice: first remove the port from the old service, and then add it to the new one.',
  },
  onCopy: findPortRaces,
};

function* findPortRaces({ stack = '', loaded, cluster, refusal, isTried }: ChangeFacts): Generator<Problem> {
  const race = isTried && loaded && refusal && findPortRace(refusal, { stack, loaded, cluster });
  if (!race) return;

  const { from, to, port } = race;
  const message = say('Swarmscope doesn’t know whether {0} frees the port {1} before {2} asks for it.', from, port, to);
  yield doubtOf(serviceOrder, [from, to], message);
}
