import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { FailingSite } from '../../observation/swarm-problem';
import type { Level } from '../../problems/level';
import type { Cause, Description } from '../cause';

export const brokenConnection: Cause = {
  code: 'broken-connection',
  level: 'harm',
  provenBy: 'files',
  page: {
    title: 'A declared connection fails',
    what: 'A host name in a service’s settings, a route of a proxy or a published port doesn’t work on a copy of the swarm.',
    details: [
      'A plan gives it the level harm only if the connection is new, or didn’t fail before.',
      'During a server’s first minute, `doctor` ignores the errors that its clients log, except for a refused login. While a client logs such errors, `doctor --wait` keeps waiting.',
    ],
    sample: 'shop_web → db:5432 fails. They share no network.',
    fix: 'Use the fix that the report gives. Usually you have to correct a name or a port, or attach both services to the same network.',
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

/** On a running swarm, it is a failure if the visitors of a site get no good answer because of it. */
export const levelOfBrokenConnection = (sites: readonly FailingSite[]): Level =>
  sites.some(({ isDown }) => isDown) ? 'failure' : 'harm';
