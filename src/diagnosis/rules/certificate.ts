import { say } from '../../formats/message';
import type { Finding } from '../../observation/finding';
import { theSwarm } from '../../observation/finding';
import type { Observation } from '../../observation/observation';
import { describeCertificateExpiry } from '../../rules/nodes/certificate-expiry';
import { expiryOf } from '../../simulation/swarm/ca/authority';

const day = 86_400_000;

/** Finds a root certificate that expires within 30 days. Nodes renew their own certificates, but not the root. */
export function certificate({ trustRoot = '', now, nodes }: Observation): Finding[] {
  const end = (expiryOf(trustRoot) ?? Number.POSITIVE_INFINITY) / 1_000;
  if (end - now > 30 * day) return [];
  const time = new Date(end).toISOString();
  return [
    {
      ...describeCertificateExpiry(time.slice(0, 10), end < now),
      severity: end < now ? 'error' : 'warning',
      subject: theSwarm,
      evidence: [
        say("The certificate is valid until {0}. The engine's clock shows {1}.", time, new Date(now).toISOString()),
      ],
      // A rotation ends only when every node has its new certificate.
      command: nodes?.every(({ Status }) => Status.State === 'ready') ? 'docker swarm ca --rotate' : undefined,
    },
  ];
}
