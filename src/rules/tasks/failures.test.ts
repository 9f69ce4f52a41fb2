import { describe, expect, it } from 'vitest';
import type { Task } from '../../api';
import type { Row } from '../../diagnosis/testing/problems';
import { problemsAt } from '../../diagnosis/testing/problems';
import { at, image } from '../../diagnosis/testing/timeline';

const withError = (State: Task['Status']['State'], Err: string) => ({ Status: { State, Err, Timestamp: at(1) } });

it('a missing image with a slip in its name gets the likely name', () => {
  const error = withError('rejected', 'No such image: ngnix:latest');
  expect(problemsAt(10, { task: image('ngnix:latest') }, [['rejected', 0, 1, error]])[0]?.suggestedImage).toMatch(
    /^nginx/,
  );
});

describe('a service with data whose node has lost a label', () => {
  const task = {
    ContainerSpec: { Image: 'postgres', Mounts: [{ Type: 'volume', Source: 'db', Target: '/data' } as const] },
    Placement: { Constraints: ['node.labels.disk==ssd'] },
  };
  const waiting = (Slot: number): Row => ['pending', 50, 50, { Slot, NodeID: '', ...withError('pending', 'no node') }];

  it('has the label added to the node on which it ran', () => {
    const [problem] = problemsAt(60, { task }, [['shutdown', 0, 50], waiting(1)]);

    expect(problem?.command).toBe('docker node update --label-add disk=ssd up');
    expect(problem?.repair?.steps).toMatchObject([{ kind: 'node', nodeID: 'up', change: { Labels: { disk: 'ssd' } } }]);
  });

  it('leaves the choice to the user if it ran on two nodes', () => {
    const ran: Row[] = [
      ['shutdown', 0, 50],
      ['shutdown', 0, 50, { Slot: 2, NodeID: 'drained' }],
    ];
    const [problem] = problemsAt(60, { task, replicas: 2 }, [...ran, waiting(1), waiting(2)]);

    expect([problem?.command, problem?.repair]).toEqual(['docker node update --label-add disk=ssd NODE', undefined]);
  });
});
