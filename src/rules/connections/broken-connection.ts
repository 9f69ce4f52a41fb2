import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const brokenConnection: Cause = {
  code: 'broken-connection',
  level: 'harm',
  page: {
    title: 'A declared connection fails',
    what: 'A host name in a service’s settings, a route of a proxy or a published port doesn’t work on a copy of the swarm.',
    details: [
      'In a plan, it is harm if the connection is new, or didn’t fail before.',
      'In a log, only a refused login counts during the server’s first minute. If a client still complains then, `doctor --wait` keeps waiting.',
    ],
    sample: 'shop_web → db:5432 fails. They share no network.',
    fix: 'Follow the fix in the finding. Usually you have to correct a name or a port, or attach both services to the same network.',
    manual: 'doctor.md#problems',
  },
};

export function describeBrokenConnection(connection: Message, cause: Message): Description {
  return {
    code: brokenConnection.code,
    message: say('{0} fails. {1}', [connection], [cause]),
    fix: say('Correct the host name, the port or the networks.'),
  };
}
