import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { table } from '../testing/table';
import { loopbackOnly } from './loopback-only';

const probed = (isLoopback: boolean) => ({ listeners: new Map([['db', [{ port: 3000, isLoopback, isUdp: false }]]]) });
const unprobed = (container: object) => ({ observed: undefined, services: { db: { container } } });

export const tables = [
  table(
    onError(loopbackOnly),
    [
      'a probe has found the port only at the loopback address',
      swarmWith({ observed: probed(true), error: { answer: 'refused', host: 'db', port: 3000 } }),
      /^confirmed.*0\.0\.0\.0/s,
    ],
    ['it has found the port open', { observed: probed(false) }],
    ['the server has no task', { tasks: { db1: undefined } }],
    ['two services have the name', { services: { spare: { networks: { back: ['db'] } } } }, /^possible/],
    ['there was no probe', unprobed({}), /^possible/],
    ['only a flag shows the loopback address', unprobed({ Args: ['--host=127.0.0.1'] }), /^likely/],
    ['the image is known to listen on all addresses', unprobed({ Image: 'postgres:17' }), /^unlikely/],
  ),
];
