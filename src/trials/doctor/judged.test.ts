import { expect, it } from 'vitest';
import type { Gate } from '../../problems/gate';
import { gate } from '../report/testing/plans';
import { judgeSwarm } from './judged';
import type { Examination } from './report';
import { examination, problemAbout, waitFor } from './testing/problems';

const examined = { nodes: 1, services: 1, networks: 1 };

it.each<[number, string, Gate['failOn'], Partial<Examination>]>([
  [0, 'a swarm without problems', 'harm', { examined }],
  [0, 'a steady wait', 'harm', { wait: waitFor('steady') }],
  [2, "a swarm that it couldn't read", 'failure', {}],
  [2, 'unexamined connections, if harm stops the gate', 'harm', { examined, lacksConnections: true }],
  [0, 'unexamined connections, if only a failure stops the gate', 'failure', { examined, lacksConnections: true }],
  [
    1,
    'an error in a swarm that it could read only partly',
    'failure',
    { problems: [problemAbout('app', 'crash-loop')] },
  ],
])('doctor exits with %i for %s', (status, _, failOn, facts) => {
  expect(judgeSwarm(examination(facts), gate(failOn)).status).toBe(status);
});
