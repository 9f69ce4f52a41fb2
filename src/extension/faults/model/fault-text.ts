import type { LabFault, LabPlane } from '../../../api';
import { formatDateTime } from '../../../views/model/age';
import { t } from '../../../views/model/l10n';

export function planeLabel(plane: LabPlane | undefined): string {
  switch (plane) {
    case 'control':
      return t('Control (port 2377)');
    case 'gossip':
      return t('Gossip (port 7946)');
    case 'data':
      return t('Data (VXLAN, port 4789)');
    case 'esp':
      return t('Encrypted data (ESP)');
    default:
      return t('Everything');
  }
}

export function planeDetail(plane: LabPlane | undefined): string {
  switch (plane) {
    case 'control':
      return t('Managers consider the node down and start its tasks elsewhere; its containers keep running');
    case 'gossip':
      return t('DNS records become stale, but the swarm still schedules tasks');
    case 'data':
      return t('Names resolve, but connections between nodes fail');
    case 'esp':
      return t('Only connections on encrypted networks fail');
    default:
      return t('No traffic passes, as if the network cable were unplugged');
  }
}

export function faultText(fault: LabFault, containerName: (id: string) => string): { label: string; detail: string } {
  const plane = 'plane' in fault && fault.plane ? planeLabel(fault.plane) : '';
  switch (fault.kind) {
    case 'node down':
      return { label: t('{0} has no power', fault.node), detail: '' };
    case 'cut':
      return {
        label: t('{0} is cut off', fault.node),
        detail: [fault.from?.join(', '), plane || planeLabel(undefined)].filter(Boolean).join(' · '),
      };
    case 'partition':
      return {
        label: t('The swarm is split'),
        detail: [fault.groups.map((group) => group.join(', ')).join(' | '), plane].filter(Boolean).join(' · '),
      };
    case 'packet loss':
      return {
        label: fault.node ? t('{0} loses packets', fault.node) : t('Packets get lost'),
        detail: [`${fault.percent} %`, plane].filter(Boolean).join(' · '),
      };
    case 'large packets':
      return {
        label: t('The path to {0} drops large packets', fault.node),
        detail: t('Packets larger than {0} bytes', fault.largest),
      };
    case 'wrong address':
      return { label: t('{0} advertises a wrong address', fault.node), detail: planeDetail('data') };
    case 'checksum offload':
      return {
        label: t('{0} has a faulty checksum offload', fault.node),
        detail: t('Ping works, but TCP connections fail'),
      };
    case 'no ipvs':
      return {
        label: t('{0} has no IPVS', fault.node),
        detail: t('Names resolve, but virtual IPs refuse connections'),
      };
    case 'stale record':
      return { label: t('{0} left a stale DNS record', containerName(fault.container)), detail: fault.node ?? '' };
    case 'slow node':
      return { label: t('{0} is slow', fault.node), detail: t('{0} times slower than normal', fault.factor) };
    case 'slow pulls':
      return { label: t('Image pulls are slow'), detail: t('{0} times slower than normal', fault.factor) };
    case 'failing pull':
      return { label: t('Pulls of {0} fail', fault.image), detail: fault.message ?? '' };
    case 'crash':
      return { label: t('{0} crashed', containerName(fault.container)), detail: '' };
    case 'unhealthy':
      return { label: t('{0} is unhealthy', containerName(fault.container)), detail: '' };
    case 'upstream dns down':
      return { label: t('The upstream DNS is off'), detail: t('Only names inside the swarm resolve') };
    case 'registry down':
      return { label: t('The registry is off'), detail: t('Nodes can’t pull new images') };
    case 'key-value store down':
      return {
        label: t('The key-value store is off'),
        detail: t('Nodes can’t resolve the names of new containers on other nodes, but existing names still resolve'),
      };
  }
}

export function faultIcon(kind: LabFault['kind']): string {
  switch (kind) {
    case 'node down':
      return 'plug';
    case 'cut':
    case 'partition':
      return 'debug-disconnect';
    case 'packet loss':
    case 'large packets':
    case 'wrong address':
    case 'checksum offload':
    case 'no ipvs':
      return 'pulse';
    case 'stale record':
      return 'history';
    case 'slow node':
    case 'slow pulls':
      return 'watch';
    case 'crash':
    case 'unhealthy':
      return 'heart';
    case 'upstream dns down':
      return 'globe';
    case 'failing pull':
    case 'registry down':
      return 'cloud';
    case 'key-value store down':
      return 'database';
  }
}

export function faultSince(fault: LabFault): string {
  return t('since {0}', formatDateTime(fault.since).slice(11));
}
