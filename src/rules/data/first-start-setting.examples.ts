import { table } from '../testing/table';
import { firstStartSetting } from './first-start-setting';
import { asNewService, inChange, postgres, update, volume } from './testing/swarm';

const down = { stopped: '', tasks: [{ node: 'a', stage: 'rejected' }] } as const;

export const tables = [
  table(
    inChange(firstStartSetting),
    [
      'a database with data gets another POSTGRES_DB',
      { ...update, service: { ...postgres, Env: ['POSTGRES_DB=shop'] }, edit: { Env: ['POSTGRES_DB=store'] } },
      'doubt: shop_db reads POSTGRES_DB',
    ],
    ['only another variable changes', { edit: { Env: ['POSTGRES_DB=shop', 'TZ=UTC'] } }],
    ['the database has no volume', { service: { Mounts: undefined } }],
    ['the database gets a new volume too', { edit: { Mounts: [volume('tables')] } }],
    ['the service is new', asNewService],
    ['the swarm is unknown', { isInvented: true }],
    ['no task has ever started', down],
    ['the earlier version is presumed to have run', { ...down, facts: { isPresumedWorking: true } }, 'doubt'],
  ),
];
