import { describe, expect, it } from 'vitest';
import type { GenericResource, Resources, TaskSpec } from '../../../../api';
import { millisecond, minute, second } from '../../../runtime';
import { FakeSwarm, images } from '../testing/fake-swarm';
import { ConstraintEnforcer } from './constraint-enforcer';

function constrained(...Constraints: string[]): TaskSpec {
  return { ContainerSpec: { Image: images.good }, Placement: { Constraints } };
}

function reserving(Reservations: Resources): TaskSpec {
  return { ContainerSpec: { Image: images.good }, Resources: { Reservations } };
}

function setResources(swarm: FakeSwarm, id: string, Resources: Resources): void {
  swarm.changeNode(id, ({ Description }) => ({ Description: { ...Description, Resources } }));
}

const gpu = (Value: number): GenericResource => ({ DiscreteResourceSpec: { Kind: 'gpu', Value } });
const named = (Value: string): GenericResource => ({ NamedResourceSpec: { Kind: 'fpga', Value } });

/** Runs only the enforcer, so that rejected tasks aren't replaced or reaped. */
function enforcerAlone(profile: '20.10' | '28' = '28'): FakeSwarm {
  return new FakeSwarm({ profile, loops: (context) => [new ConstraintEnforcer(context)] });
}

function place(swarm: FakeSwarm, id: string, Spec: TaskSpec, generic: readonly GenericResource[] = []): void {
  swarm.store.update((tx) =>
    tx.create('task', {
      ID: id,
      Spec,
      ServiceAnnotations: { Name: '', Labels: {} },
      NodeID: 'n1',
      Status: { State: 'running', Timestamp: swarm.sim.timestamp },
      DesiredState: 'running',
      ...(generic.length > 0 && { GenericResources: generic }),
    }),
  );
}

function rejected(swarm: FakeSwarm): string[] {
  return [...swarm.store.all('task')].filter((task) => task.Status.State === 'rejected').map((task) => task.ID);
}

describe('constraint enforcer', () => {
  it('ORCH-75, ORCH-77: a task whose node no longer meets the constraints is rejected and moves', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(2);
    for (const node of ['n1', 'n2']) swarm.setLabels(node, { zone: 'a' });
    const id = swarm.createService({ template: constrained('node.labels.zone==a') });
    swarm.run(2 * second);
    const [task] = swarm.live(id);
    swarm.setLabels(task!.NodeID!, { zone: 'b' });
    swarm.run(millisecond);
    expect(swarm.task(task!.ID).Status).toMatchObject({
      State: 'rejected',
      Message: 'task rejected by constraint enforcer',
      Err: 'assigned node no longer meets constraints',
    });
    // The restart delay applies.
    expect(swarm.live(id)[0]!.DesiredState).toBe('ready');
    swarm.run(6 * second);
    expect(swarm.running(id)).toHaveLength(1);
    expect(swarm.running(id)[0]!.NodeID).not.toBe(task!.NodeID);
  });

  it("ORCH-75: the enforcer checks the service's current constraints, not those in the task's spec", () => {
    const swarm = new FakeSwarm();
    swarm.addNode('n1');
    swarm.setLabels('n1', { zone: 'a' });
    const id = swarm.createService({});
    swarm.run(2 * second);
    const [task] = swarm.live(id);
    swarm.updateTemplate(id, (template) => ({ ...template, Placement: { Constraints: ['node.labels.zone==a'] } }));
    swarm.run(2 * second);
    expect(swarm.live(id).map((live) => live.ID)).toEqual([task!.ID]);
    swarm.setLabels('n1', {});
    swarm.run(millisecond);
    expect(swarm.task(task!.ID).Status.State).toBe('rejected');
  });

  it("ORCH-75: a change of a node's network attachments makes the enforcer recheck the node's tasks", () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    const id = swarm.createService({});
    const bring = (Address: string) => {
      swarm.changeNode('n1', () => ({ Attachments: [{ NetworkID: 'net', Address }] }));
      swarm.run(millisecond);
    };
    place(swarm, 'a', {});
    swarm.store.update((tx) => tx.create('task', { ...swarm.task('a'), ID: 'b', ServiceID: id }));
    bring('10.0.0.2/24');
    expect(rejected(swarm)).toEqual([]);
    swarm.updateTemplate(id, (template) => ({ ...template, Placement: { Constraints: ['node.labels.zone==a'] } }));
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual([]);
    bring('10.0.0.3/24');
    expect(rejected(swarm)).toEqual(['b']);
    swarm.store.update((tx) => tx.remove('task', 'b'));
    bring('10.0.0.4/24');
    place(swarm, 'c', reserving({ MemoryBytes: 1e15 }));
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual([]);
    bring('10.0.0.5/24');
    expect(rejected(swarm)).toEqual(['c']);
  });

  it("ORCH-75: the enforcer checks a task without a service against the task's own constraints", () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    swarm.setLabels('n1', { zone: 'a' });
    place(swarm, 'a', constrained('node.labels.zone==a'));
    place(swarm, 'b', constrained());
    swarm.setLabels('n1', {});
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['a']);
  });

  it('ORCH-75: the enforcer skips drained and paused nodes, and tasks with desired state SHUTDOWN', () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    place(swarm, 'a', constrained('node.labels.zone==a'));
    for (const availability of ['pause', 'drain'] as const) {
      swarm.setAvailability('n1', availability);
      swarm.run(millisecond);
      expect(rejected(swarm)).toEqual([]);
    }
    swarm.store.update((tx) => tx.update('task', { ...swarm.task('a'), DesiredState: 'shutdown' }));
    swarm.setAvailability('n1', 'active');
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual([]);
  });

  it("ORCH-75: the enforcer checks all nodes when a leader starts, but doesn't check a newly created node", () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    place(swarm, 'a', constrained('node.labels.zone==a'));
    swarm.run(minute);
    expect(rejected(swarm)).toEqual([]);
    swarm.stopLoops();
    swarm.startLoops((context) => [new ConstraintEnforcer(context)]);
    expect(rejected(swarm)).toEqual(['a']);
  });

  it('ORCH-75: the enforcer counts the reservations of finished job tasks, unless the profile skips them', () => {
    const rejectedWhen = (skips: boolean): string[] => {
      const swarm = new FakeSwarm({
        loops: (context) => [
          new ConstraintEnforcer({ ...context, profile: { ...context.profile, enforcerSkipsFinished: skips } }),
        ],
      });
      swarm.addNode('n1');
      place(swarm, 'job', reserving({ MemoryBytes: 600 }));
      place(swarm, 'web', reserving({ MemoryBytes: 600 }));
      swarm.store.update((tx) => tx.update('task', { ...swarm.task('job'), DesiredState: 'complete' }));
      swarm.report('job', 'complete');
      setResources(swarm, 'n1', { MemoryBytes: 1000 });
      swarm.run(millisecond);
      return rejected(swarm);
    };
    expect(rejectedWhen(false)).toEqual(['web']);
    expect(rejectedWhen(true)).toEqual([]);
  });

  it('ORCH-76: the enforcer subtracts reservations task by task, and rejects the tasks that no longer fit', () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    place(swarm, 'a', reserving({ MemoryBytes: 4e9 }));
    place(swarm, 'b', reserving({ MemoryBytes: 4e9 }));
    place(swarm, 'c', reserving({ NanoCPUs: 3e9 }));
    place(swarm, 'd', reserving({ NanoCPUs: 1e9 }));
    setResources(swarm, 'n1', { MemoryBytes: 8e9, NanoCPUs: 4e9 });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual([]);
    setResources(swarm, 'n1', { MemoryBytes: 7e9, NanoCPUs: 3e9 });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['b', 'd']);
  });

  it('ORCH-76: the enforcer rejects a task whose generic resource is missing, and skips the tasks after it', () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    const resources = { MemoryBytes: 8e9, NanoCPUs: 4e9 };
    place(swarm, 'a', {}, [gpu(2)]);
    place(swarm, 'b', {}, [named('x')]);
    place(swarm, 'c', {}, [gpu(2)]);
    place(swarm, 'd', constrained('node.labels.zone==a'));
    setResources(swarm, 'n1', { ...resources, GenericResources: [gpu(3), named('x'), named('y')] });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['c']);
    setResources(swarm, 'n1', { ...resources, GenericResources: [gpu(9), named('y')] });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['b', 'c']);
  });

  it('ORCH-76: the enforcer counts generic resources per kind, and allows only one task per named resource', () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    const memory = (Value: number): GenericResource => ({ DiscreteResourceSpec: { Kind: 'hbm', Value } });
    place(swarm, 'a', {}, [gpu(2), named('x')]);
    place(swarm, 'b', {}, [memory(3), named('y')]);
    place(swarm, 'c', {}, [gpu(1)]);
    const GenericResources = [gpu(3), memory(3), named('x'), named('y')];
    setResources(swarm, 'n1', { GenericResources });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual([]);
    place(swarm, 'd', {}, [named('x')]);
    setResources(swarm, 'n1', { GenericResources: [...GenericResources] });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['d']);
    swarm.store.update((tx) => tx.remove('task', 'd'));
    place(swarm, 'e', {}, [{ DiscreteResourceSpec: { Kind: 'tpu', Value: 1 } }]);
    setResources(swarm, 'n1', { GenericResources: [gpu(9), memory(9), named('x'), named('y')] });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['e']);
  });

  it("ORCH-75, ORCH-77: the enforcer doesn't overwrite the status of a task that has already failed", () => {
    const swarm = enforcerAlone();
    swarm.addNode('n1');
    place(swarm, 'a', constrained('node.labels.zone==a'));
    swarm.fail('a');
    swarm.setLabels('n1', { zone: 'b' });
    swarm.run(millisecond);
    expect(swarm.task('a').Status).toMatchObject({ State: 'failed', Err: 'task: non-zero exit (1)' });
  });

  it("ORCH-76: Docker 20.10's enforcer rejects a task if its generic resource is present, not if it is missing", () => {
    const swarm = enforcerAlone('20.10');
    swarm.addNode('n1');
    place(swarm, 'a', {}, [gpu(2)]);
    setResources(swarm, 'n1', {});
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual([]);
    setResources(swarm, 'n1', { GenericResources: [gpu(2)] });
    swarm.run(millisecond);
    expect(rejected(swarm)).toEqual(['a']);
  });
});
