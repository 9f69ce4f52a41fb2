import { expect, it } from 'vitest';
import type { Node } from '../../api';
import { at, serviceOf, swarmAt, taskOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import { engineFault } from './engine-fault';

const service = serviceOf('app');
const nodes = ['up', 'idle'].map((ID) => ({ ID, Description: { Engine: { EngineVersion: '29.6.1' } } }) as Node);
const refused = taskOf(service, 'rejected', 100, 101, {
  Status: { State: 'rejected', Timestamp: at(101), Err: 'unauthorized: authentication required' },
});

function evidenceBeside(created: number): string[] {
  const tasks = [refused, taskOf(service, 'running', created, created, { Slot: 2 })];
  return engineFault.inSwarm!({ ...swarmAt(300, [service], tasks), nodes }, { services: [service] }).flatMap(
    ({ evidence }) => evidence.map(english),
  );
}

it('engine 29.6 is blamed for a refused pull only on the node that rejected the task', () => {
  expect(evidenceBeside(0)).toContain('Engine 29.6.1 runs on up.');
});

it('the diagnosis stops blaming engine 29.6 once a later task runs', () => {
  expect(evidenceBeside(200)).toEqual([]);
});
