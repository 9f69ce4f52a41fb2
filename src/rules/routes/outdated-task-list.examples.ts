import { serviceOf } from '../../trials/connections/manager/testing/facts';
import { table } from '../testing/table';
import { outdatedTaskList } from './outdated-task-list';
import { inSymptom, overlay } from './testing/symptoms';

export const tables = [
  table(
    inSymptom(outdatedTaskList),
    [
      'Traefik answers 502 for an address that no task has',
      {
        answer: 'bad-gateway',
        client: serviceOf('proxy'),
        address: '10.0.1.7',
        holder: { kind: 'vacant', network: overlay('edge'), formerTask: undefined },
        clientNetworks: [],
      },
      'likely: No task has 10.0.1.7',
    ],
    ['it answers 504', { answer: 'gateway-timeout' }, 'likely'],
    ['the error is no proxy’s', { answer: 'refused' }],
    ['the address is outside the swarm', { holder: { kind: 'outside' } }],
  ),
];
