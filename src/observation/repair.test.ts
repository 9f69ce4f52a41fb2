import { expect, it } from 'vitest';
import { findingsAt } from '../diagnosis/testing/findings';

it('a fix’s step keeps a service with data on its node, as the printed command does', () => {
  const ContainerSpec = { Image: 'postgres', Mounts: [{ Type: 'volume', Source: 'db', Target: '/data' } as const] };
  const task = { ContainerSpec, Resources: { Limits: { MemoryBytes: 1024 } } };
  const [finding] = findingsAt(20, { task }, [[137, 0, 10]]);

  expect(finding?.command).toContain('--constraint-add node.hostname==up');
  expect(finding?.repair?.steps[0]).toEqual({
    kind: 'update',
    service: finding?.subject.name,
    edit: { memoryLimit: 2048, addsConstraint: 'node.hostname==up' },
  });
});
