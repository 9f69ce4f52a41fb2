import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { namesLost } from './lost-names';

export const tables = [
  table(
    onCopy(namesLost),
    [
      'a change takes a name from a service',
      { isTried: true, services: [], lostNames: [{ from: 'web', name: 'db' }] },
      /^doubt.*web.*: db\./,
    ],
    ['it takes none', { lostNames: [] }],
  ),
];
