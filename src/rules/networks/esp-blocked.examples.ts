import { table } from '../testing/table';
import { espBlocked } from './esp-blocked';
import { inProbe, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

export const tables = [
  table(
    onError(espBlocked),
    [
      'a connection over an encrypted network hangs',
      swarmWith({ networks: { back: { Options: { encrypted: '' } } }, error: { host: 'db' } }),
      /^likely.*"network":"back"/s,
    ],
    ['the network isn’t encrypted', { networks: { back: { Options: undefined } } }],
    ['both tasks are on one node', { tasks: { db1: { node: 'one' } } }],
  ),
  table(
    inProbe(espBlocked),
    ['only the probe’s encrypted packets get lost', { failure: 'esp' }, /^failure.*-p esp/s],
    ['plain ones get lost too', { failure: 'small' }],
  ),
];
