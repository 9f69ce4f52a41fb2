import { serviceOf } from '../../diagnosis/testing/timeline';
import type { ReportScope } from '../in-swarm';
import { describeSign } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { removedSite } from './removed-site';

const scope = { services: [], tried: [], proxies: { containers: [], services: [] }, failures: new Map() };
const inReport = (logged: Pick<ReportScope, 'removedSites'>) =>
  (removedSite.inReport?.({ now: 0 }, { ...scope, ...logged }) ?? []).map(describeSign);

export const tables = [
  table(
    inReport,
    [
      'the log shows a removed site',
      { removedSites: [{ proxy: serviceOf('edge'), site: 'blog.test', router: 'blog', count: 7 }] },
      /^warning: The visitors of blog.test get 404 from edge/,
    ],
    ['no log was read', { removedSites: undefined }],
  ),
];
