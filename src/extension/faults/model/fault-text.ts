import type { LabFault, LabPlane } from '../../../api';
import { formatDateTime } from '../../../views/model/age';
import { t } from '../../../views/model/l10n';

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
