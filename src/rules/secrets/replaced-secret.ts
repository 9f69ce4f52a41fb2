import { say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import type { Cause } from '../cause';
import { effectOf } from '../on-copy';

export const replacedSecret: Cause = {
  code: 'replaced-secret',
  level: 'harm',
  clause: 'it brings back a secret that was replaced',
  page: {
    title: 'A rollback brings back a secret that was replaced',
    what: 'A release that worked has given a service a new secret, and the rollback would mount the old one again. The old password or token may have leaked, or may no longer be valid.',
    details: ['If Swarmscope 0.9.0 sent the release that replaced it, only a database’s password counts.'],
    fix: 'Deploy the earlier stack files with the present secret. If the old one is the right one, accept this problem.',
  },
};

export function describeReplacedSecret(service: string, old: string, now: string, release: number): Problem {
  const message = say(
    '{0} would get the secret {1} again. Release {2} has worked with {3} in its place, so the old one may no longer be valid.',
    service,
    old,
    release,
    now,
  );
  const fix = say('Deploy the earlier stack files with the present secret.');
  return { ...effectOf(replacedSecret, [service], message, fix), level: 'harm' };
}
