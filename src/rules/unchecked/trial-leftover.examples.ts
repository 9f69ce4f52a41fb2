import { serviceOf } from '../../diagnosis/testing/timeline';
import { trialOfLabel } from '../../observation/temporary';
import { inSwarm } from '../nodes/testing/nodes';
import { table } from '../testing/table';
import { trialLeftover } from './trial-leftover';

export const tables = [
  table(
    inSwarm(trialLeftover),
    [
      'a killed deployment has left its trial',
      { services: [serviceOf('web-trial', { Labels: { [trialOfLabel]: 'shop' } })] },
      /^warning: .*release of shop.*RUN: docker service rm web-trial\n/s,
    ],
    ['the service has no such label', { services: [serviceOf('web-trial')] }],
  ),
];
