// Docker keeps a name's first virtual IP on each node, also after the service has lost it (DISC-53).

import { t } from '../../model/l10n';
import type { Cause, Target } from '../protocol';
import { lookUpNameFix } from './causes';
import type { QueryContext } from './explanation';

/**
 * Marks an address that has no owner, although a name resolves to it on one of the container's overlay networks. Only a
 * virtual IP lacks a reverse record. A real swarm gets no reverse lookup, so there the service must use dnsrr.
 */
export function markOldVip(target: Target, name: string, { asker, directory, isExpected }: QueryContext): Target {
  if (target.kind !== 'unknown' || /^tasks\./i.test(name)) return target;

  const network = directory.networkWith(target.address, asker.networks);
  if (network?.Driver !== 'overlay') return target;

  const isRoundRobin = directory.serviceNamed(name, asker)?.Spec.EndpointSpec?.Mode === 'dnsrr';
  return isExpected && !isRoundRobin
    ? target
    : { address: target.address, kind: 'old-vip', owner: t('old virtual IP') };
}

export function oldVipCause({ address }: Target, name: string, { asker, directory, isExpected }: QueryContext): Cause {
  const service = directory.serviceNamed(name, asker);
  let text = t('{0} is a virtual IP that {1} had earlier, and Docker still returns it.', address, name);
  if (service?.Spec.EndpointSpec?.Mode === 'dnsrr') {
    text = isExpected
      ? t(
          '{0} is probably the virtual IP from before {1} switched to dnsrr, which Docker still returns.',
          address,
          name,
        )
      : t('{0} is the virtual IP from before {1} switched to dnsrr, and Docker still returns it.', address, name);
  }

  return {
    text,
    brief: t('old virtual IP'),
    advice: t('A node forgets it when it leaves the network: drain {0}, and activate it again.', asker.node),
    fixes: service && [lookUpNameFix(`tasks.${name}`)],
  };
}
