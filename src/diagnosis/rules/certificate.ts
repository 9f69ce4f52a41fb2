import { say } from '../../formats/message';
import { expiryOf } from '../../swarm/ca/authority';
import type { Finding } from '../finding';
import { theSwarm } from '../finding';
import type { Observation } from '../observation';

const day = 86_400_000;

/** The root certificate ends within 30 days. Nodes renew their own certificates, but not this one. */
export function certificate({ trustRoot = '', now }: Observation): Finding[] {
  const end = (expiryOf(trustRoot) ?? Number.POSITIVE_INFINITY) / 1_000;
  if (end - now > 30 * day) return [];
  const time = new Date(end).toISOString();
  return [
    {
      code: 'certificate-expiry',
      severity: end < now ? 'error' : 'warning',
      subject: theSwarm,
      message:
        end < now
          ? say("The swarm's root certificate has expired, so nodes can't connect.")
          : say("The swarm's root certificate expires on {0}. After that, nodes can't connect.", time.slice(0, 10)),
      evidence: [say("Valid until {0}; the engine's time is {1}.", time, new Date(now).toISOString())],
      fix: say('Rotate the certificate while all nodes are up. This changes the join tokens.'),
      command: 'docker swarm ca --rotate',
    },
  ];
}
