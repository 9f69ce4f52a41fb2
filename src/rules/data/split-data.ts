import { say } from '../../formats/message';
import { unreplicatedDataOf } from '../../stack/data/stored-data';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listServiceData } from './service-data';
import { findSplitDatabases } from './split-data.in-swarm';

export const splitData: Cause = {
  code: 'split-data',
  level: 'harm',
  inFiles: checkReplicas,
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

function checkReplicas(facts: FileFacts, report: Report): void {
  const { view, cluster } = facts;
  for (const { name, replicas = 0, container, isWhole, hasUnknownPlace, commonFiles } of listServiceData(facts)) {
    if (replicas < 2 || commonFiles || !isWhole || hasUnknownPlace) continue;
    if (!unreplicatedDataOf(container, cluster?.volumes, view.sources?.images)) continue;

    const message = say(
      'Each of the {0} tasks of "{1}" is a database with its own data, so clients get different answers. Run one replica, or set up replication.',
      replicas,
      name,
    );
    report.add(view, ['services', name, 'deploy', 'replicas'], 'warning', message);
  }
}
