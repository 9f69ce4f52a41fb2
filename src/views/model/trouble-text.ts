import type { Trouble } from '../../api';
import { formatMessage } from '../../formats/message';
import { describeTrouble } from '../../rules/codes';
import type { Translate } from './l10n';

/** Returns true if a network problem also occurs in a healthy swarm, and harms only some applications. */
export const isByDesign = (trouble: Trouble): boolean =>
  trouble.kind === 'idle-timeout'
    ? !trouble.isDropped
    : trouble.kind === 'hidden-client' || trouble.kind === 'kept-connection';

/** Returns a network problem's cause and fix, as plain text. */
export function troubleText(trouble: Trouble, t: Translate): { readonly cause: string; readonly fix: string } {
  const { cause, fix } = describeTrouble(trouble);
  return { cause: formatMessage(cause, t), fix: formatMessage(fix, t) };
}
