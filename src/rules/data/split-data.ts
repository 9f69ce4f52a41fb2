import type { Cause } from '../cause';
import { findSplitDatabases } from './split-data.in-swarm';

export const splitData: Cause = {
  code: 'split-data',
  level: 'harm',
  page: {
    title: 'Each replica of the database has its own data',
    what: 'Clients reach a different database server with each connection, so records seem to come and go.',
    rule: 'A swarm starts replicas and balances connections among them. It never copies their data.',
    details: [
      'If the replicas already run, first back up the data of each task, and merge it. Then constrain the one replica to the node that has the merged data.',
    ],
    sample:
      'The service shop_db runs several database servers under one name, on node-1, node-2, and each has its own data. Clients get different answers, because nothing in its spec sets up replication.',
    fix: 'Run one replica. If you need several database servers, create a service for each one, and set up replication between them.',
    manual: 'doctor.md#findings',
  },
  inReport: findSplitDatabases,
};
