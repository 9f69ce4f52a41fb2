import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const searchSkipped: Cause = {
  code: 'search-skipped',
  codeIn: { check: 'search-domain' },
  mayExplainFailure: true,
  page: {
    title: 'Alpine images ignore the DNS search domains',
    what: 'A short host name resolves in a Debian image, but not in an Alpine image.',
    rule: 'The engine sets the DNS option `ndots:0`. Alpine then looks up a host name only as written, while Debian also tries the search domains.',
    details: [
      'For a running service, you can set `ndots` above the number of dots in the name, for example with `docker service update --dns-option-add ndots:2 SERVICE`.',
    ],
    sample:
      "The name db.eu.example.com exists, but Alpine's resolver (musl) doesn't add a search domain to db.eu when the option ndots:0 is set. Debian's resolver (glibc) does.",
    fix: 'Use the full host name with its domain, or use an image that isn’t based on Alpine. A stack file can’t set `ndots`.',
    manual: 'network-troubles.md#subnets-names-and-logins',
  },
  onTrace: {
    explain: ({ fullName, name, ndots }: TroubleOf<'search-skipped'>) =>
      say(
        "The name {0} exists, but Alpine's resolver (musl) doesn't add a search domain to {1} when the option ndots:{2} is set. Debian's resolver (glibc) does.",
        fullName,
        name,
        ndots,
      ),
    fix: ({ fullName, name }: TroubleOf<'search-skipped'>) =>
      say(
        'Use the full name {0}, or update the service with --dns-option-add ndots:{1}',
        fullName,
        name.split('.').length,
      ),
  },
};
