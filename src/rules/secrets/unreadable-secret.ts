import type { Cause } from '../cause';

export const unreadableSecret: Cause = {
  code: 'unreadable-secret',
  mayExplainFailure: true,
  page: {
    title: 'The user of the service can’t read this secret or config',
    what: 'The process gets "Permission denied". It exits with an error, or starts without the file.',
    rule: 'The mounted file belongs to root unless `uid` and `gid` name another owner. Its `mode` is 0444 by default. Docker reads a mode as an octal number only if it starts with a zero.',
    fix: 'Make the container’s user the file’s owner with `uid`, or remove `mode`.',
    example: 'user: "1000"\nsecrets:\n  - {source: key, uid: "1000", mode: 0400}',
  },
};
