import type { LabHttpResponse } from '../../api';
import { t } from './l10n';

/** Describes the outcome of an HTTP request in a few words. */
export function outcomeText({ outcome, status = 0, raw, broken, isOfBalancer }: LabHttpResponse): string {
  if (broken)
    return broken === 'reset' ? t('the connection was reset') : t('connected, but the server sends no answer');
  switch (outcome) {
    case 'answer':
      return raw === undefined ? t('status {0}', status) : t('connected, but the server doesn’t answer in HTTP');
    case 'refused':
      return isOfBalancer
        ? t('connection refused by the node’s load balancer')
        : t('connection refused: no process listens on this port');
    case 'unreachable':
      return t('no answer: the packets don’t arrive');
    case 'unresolved':
      return t('the name doesn’t resolve');
  }
}
