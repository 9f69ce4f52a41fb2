import type { Cause } from '../cause';

export const uncheckedConnection: Cause = {
  code: 'unchecked-connection',
  level: 'doubt',
  clause: 'a connection is no longer checked',
  page: {
    title: 'A connection can no longer be checked',
    what: 'A connection worked before the change, and Swarmscope can’t test it afterwards. This isn’t a doubt if the connection is still partly checked, or if its client or server has no task.',
    fix: 'Test the connection yourself after the deployment.',
  },
};
