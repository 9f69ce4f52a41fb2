import type { Cause } from '../cause';

export const backupServer: Cause = {
  code: 'backup-server',
  connectionResult: 'not checked',
  page: {
    title: 'A proxy’s backup server may be unreachable',
    what: 'Swarmscope couldn’t confirm that the proxy reaches a backup server. The proxy uses that server only when the others fail.',
    fix: 'If the backup server should be available now, correct the cause that the report names.',
  },
};
