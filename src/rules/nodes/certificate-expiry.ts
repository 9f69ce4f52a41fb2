import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const certificateExpiry: Cause = {
  code: 'certificate-expiry',
  page: {
    title: 'The root certificate expires',
    what: 'The swarm’s root certificate expires soon, or has expired. Nodes renew their own certificates, but not the root certificate.',
    details: ['`doctor` suggests the rotation only while all nodes are ready.'],
    sample: "The swarm's root certificate expires on 2040-01-31. After that, nodes can't connect.",
    fix: 'Run `docker swarm ca --rotate` while all nodes are up. This also changes the join tokens.',
    manual: 'doctor.md#findings',
  },
};

export function describeCertificateExpiry(day: string, hasExpired: boolean): Description {
  return {
    code: certificateExpiry.code,
    message: hasExpired
      ? say("The swarm's root certificate has expired, so nodes can't connect.")
      : say("The swarm's root certificate expires on {0}. After that, nodes can't connect.", day),
    fix: say('Rotate the certificate while all nodes are up. This changes the join tokens.'),
  };
}
