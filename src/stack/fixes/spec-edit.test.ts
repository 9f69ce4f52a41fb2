import { describe, expect, it } from 'vitest';
import type { ServiceSpec } from '../../api';
import type { SpecEdit } from '../../problems/fix';
import { editedSpec } from './spec-steps';

const spec: ServiceSpec = {
  Name: 'app',
  TaskTemplate: {
    ContainerSpec: { Image: 'ngnix', User: 'web' },
    ForceUpdate: 2,
    Placement: { Constraints: ['node.role==worker'], MaxReplicas: 1 },
    Resources: { Limits: { MemoryBytes: 64, NanoCPUs: 1 } },
    RestartPolicy: { Condition: 'none', Delay: 7 },
  },
  UpdateConfig: { Parallelism: 3, Order: 'start-first' },
};

describe('a repair’s edit', () => {
  it.each<[SpecEdit, object]>([
    [{}, {}],
    [{ isForced: true }, { ForceUpdate: 3 }],
    [{ image: 'nginx' }, { ContainerSpec: { Image: 'nginx', User: 'web' } }],
    [{ alwaysRestarts: true }, { RestartPolicy: { Condition: 'any', Delay: 7 } }],
    [{ memoryLimit: 128 }, { Resources: { Limits: { MemoryBytes: 128, NanoCPUs: 1 } } }],
    [{ addsConstraint: 'a==b' }, { Placement: { Constraints: ['node.role==worker', 'a==b'], MaxReplicas: 1 } }],
    [{ removesConstraint: 'node.role==worker', maxReplicas: 2 }, { Placement: { Constraints: [], MaxReplicas: 2 } }],
  ])('%j changes nothing else', (edit, change) => {
    expect(editedSpec(spec, edit)).toEqual({ ...spec, TaskTemplate: { ...spec.TaskTemplate, ...change } });
  });

  it('of the update order keeps the other update settings', () => {
    expect(editedSpec(spec, { stopsFirst: true }).UpdateConfig).toEqual({ Parallelism: 3, Order: 'stop-first' });
  });
});
