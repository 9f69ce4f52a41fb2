import type { Cause } from '../cause';

export const ignoredNetworkEdit: Cause = {
  code: 'ignored-network-edit',
  isRemark: true,
  page: {
    title: 'Docker ignores changes to an existing network',
    what: 'A deployment creates missing networks, but never changes one that exists.',
    fix: 'Give the network a new name, so that Docker creates it with the new settings.',
  },
};
