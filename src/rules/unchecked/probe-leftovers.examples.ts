import type { NetworkResource } from '../../api';
import { at, serviceOf } from '../../diagnosis/testing/timeline';
import { probeLabel } from '../../observation/probed';
import { inSwarm } from '../nodes/testing/nodes';
import { table } from '../testing/table';
import { probeLeftovers } from './probe-leftovers';

const Labels = { [probeLabel]: 'true' };
const network = { Id: 'n1', Name: 'probe', Labels, Created: at(0) } as unknown as NetworkResource;

export const tables = [
  table(
    inSwarm(probeLeftovers),
    [
      'a killed probe has left its service',
      { services: [serviceOf('probe', { Labels })] },
      /^warning: .*RUN: docker service rm probe\n/s,
    ],
    ['it has left its network too', { networks: [network] }, 'docker service rm probe; docker network rm n1'],
    ['the probe may still run', { services: [serviceOf('probe', { Labels, changed: 990 })] }, 'RUN: none'],
    ['the service has no such label', { services: [serviceOf('probe')] }],
  ),
];
