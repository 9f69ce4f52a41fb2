import { describe, expect, it } from 'vitest';
import { Random, second } from '../../runtime';
import { createOrchestrators } from './index';
import { newTask } from './new-task';
import { FakeSwarm, images } from './testing/fake-swarm';

describe('new tasks', () => {
  it("ORCH-16: a new task is NEW, desires RUNNING, and copies its service's spec, version and annotations", () => {
    const swarm = new FakeSwarm();
    const id = swarm.createService({
      Name: 'web',
      Labels: { a: '1' },
      EndpointSpec: { Mode: 'dnsrr' },
      template: { ContainerSpec: { Image: images.good }, LogDriver: { Name: 'none' } },
    });
    const service = swarm.service(id);
    const task = newTask(swarm.context, service, 7);
    expect(task).toMatchObject({
      ServiceID: id,
      Slot: 7,
      ServiceAnnotations: { Name: 'web', Labels: { a: '1' } },
      Spec: service.Spec.TaskTemplate,
      SpecVersion: service.SpecVersion,
      Endpoint: { Spec: { Mode: 'dnsrr' } },
      Status: { State: 'new', Message: 'created', Timestamp: swarm.sim.timestamp },
      DesiredState: 'running',
      LogDriver: { Name: 'none' },
    });
    expect(task.ID).toMatch(/^[0-9a-z]{25}$/);
    expect(task).not.toHaveProperty('NodeID');
    expect(task).not.toHaveProperty('JobIteration');
  });

  it("ORCH-16: a task gets the cluster's log driver if its service has none, and isn't dirty because of it", () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const cluster = swarm.store.cluster!;
    const TaskDefaults = { LogDriver: { Name: 'syslog' } };
    swarm.store.update((tx) => tx.update('cluster', { ...cluster, Spec: { ...cluster.Spec, TaskDefaults } }));
    const id = swarm.createService();
    swarm.run(second);
    const [task] = swarm.live(id);
    expect(task!.LogDriver).toEqual({ Name: 'syslog' });
    swarm.scale(id, 2);
    swarm.run(second);
    expect(swarm.live(id)[0]!.ID).toBe(task!.ID);
    expect(swarm.service(id).UpdateStatus).toBeUndefined();
  });

  it("ORCH-16: changing a service's labels doesn't change the labels of its existing tasks", () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(1);
    const id = swarm.createService({ Labels: { v: '1' } });
    swarm.run(second);
    swarm.updateService(id, (spec) => ({ ...spec, Labels: { v: '2' } }));
    swarm.run(10 * second);
    expect(swarm.live(id)[0]!.ServiceAnnotations.Labels).toEqual({ v: '1' });
  });

  it("ORCH-16: a global job's task has a node ID and a job iteration, but no slot", () => {
    const swarm = new FakeSwarm();
    const id = swarm.createService({ Mode: { GlobalJob: {} } });
    const task = newTask(swarm.context, swarm.service(id), 0, 'n1');
    expect(task).toMatchObject({ NodeID: 'n1', JobIteration: { Index: 0 } });
    expect(task).not.toHaveProperty('Slot');
  });

  it('ORCH-1, ORCH-59: successive leaders with the same random stream never reuse a task ID', () => {
    const swarm = new FakeSwarm();
    swarm.addNodes(2);
    const drawn: string[] = [];
    swarm.store.observe(['task'], (changes) => {
      for (const { action, object } of changes) if (action === 'create') drawn.push(object.ID);
    });
    for (let leader = 0; leader < 4; leader++) {
      // Restart the random stream for each leader, as a swarm does when it recreates the context.
      swarm.stopLoops();
      swarm.startLoops((context) => createOrchestrators({ ...context, random: new Random(1).stream('orchestrators') }));
      swarm.createService({ Name: `s${leader}`, Mode: { Replicated: { Replicas: 5 } } });
      swarm.run(5 * second);
    }
    expect(drawn).toHaveLength(20);
    expect(new Set(drawn).size).toBe(20);
  });
});
