import { expect, it } from 'vitest';
import { problemsAt } from '../diagnosis/testing/problems';

it('a fix’s step keeps a service with data on its node, as the printed command does', () => {
  const ContainerSpec = { Image: 'postgres', Mounts: [{ Type: 'volume', Source: 'db', Target: '/data' } as const] };
  const task = { ContainerSpec, Resources: { Limits: { MemoryBytes: 1024 } } };
  const [problem] = problemsAt(20, { task }, [[137, 0, 10]]);

  expect(problem?.command).toContain('--constraint-add node.hostname==up');
  expect(problem?.repair?.steps[0]).toEqual({
    kind: 'update',
    service: problem?.subject.name,
    edit: { memoryLimit: 2048, addsConstraint: 'node.hostname==up' },
  });
});
