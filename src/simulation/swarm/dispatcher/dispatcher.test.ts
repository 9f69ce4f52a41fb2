import { beforeEach, describe, expect, it } from 'vitest';
import type { NodeDescription, TaskState, TaskStatus } from '../../../api';
import { profiles } from '../../../api';
import type { Micros } from '../../runtime';
import { hour, millisecond, minute, Simulation, second } from '../../runtime';
import type { StoredNode, StoredTask } from '../objects';
import { StatusError } from '../status-error';
import { Store } from '../store';
import type { Agent, Assignments, Session } from '.';
import { Dispatcher } from '.';

class TestAgent implements Agent {
  readonly received: Assignments[] = [];
  readonly nodes: StoredNode[] = [];
  readonly ended: string[] = [];

  assign(assignments: Assignments): void {
    this.received.push(assignments);
  }

  nodeChanged(node: StoredNode): void {
    this.nodes.push(node);
  }

  sessionEnded(reason: string): void {
    this.ended.push(reason);
  }
}

const description: NodeDescription = { Hostname: 'n', Resources: { NanoCPUs: 1e9 } };

let sim: Simulation;
let store: Store;
let dispatcher: Dispatcher;

beforeEach(() => {
  sim = new Simulation({ seed: 3, start: 0 });
  store = new Store(sim, { freeze: true });
  dispatcher = new Dispatcher({ sim, store, random: sim.random.stream('dispatcher'), profile: profiles['28'] });
});

function addNode(ID: string, State: 'unknown' | 'down' | 'ready' = 'unknown'): void {
  store.update((tx) =>
    tx.create('node', {
      ID,
      Role: 'worker',
      Spec: { Role: 'worker', Availability: 'active' },
      Description: {},
      Status: { State },
    }),
  );
}

function addTask(ID: string, NodeID: string, State: TaskState, over: Partial<StoredTask> = {}): void {
  store.update((tx) =>
    tx.create('task', {
      ID,
      NodeID,
      ServiceID: 's',
      Slot: 1,
      SpecVersion: { Index: 1 },
      Spec: {},
      ServiceAnnotations: { Name: 's', Labels: {} },
      Status: { State, Timestamp: sim.timestamp, Message: 'before' },
      DesiredState: 'running',
      ...over,
    }),
  );
}

function change(id: string, over: Partial<StoredTask>): void {
  store.update((tx) => tx.update('task', { ...store.get('task', id)!, ...over }));
}

function status(State: TaskState, Message = State as string): TaskStatus {
  return { State, Timestamp: sim.timestamp, Message };
}

function settle(time: Micros = 300 * millisecond): void {
  sim.runFor(time);
}

function node(id: string): StoredNode {
  return store.get('node', id)!;
}

function join(id: string, agent: Agent = new TestAgent()): Session {
  const session = dispatcher.register(id, description, '10.0.0.9', agent);
  settle();
  return session;
}

function startWithNode(): { agent: TestAgent; session: Session } {
  addNode('n1');
  dispatcher.start();
  settle();
  const agent = new TestAgent();
  return { agent, session: join('n1', agent) };
}

describe("the dispatcher's agent sessions", () => {
  it('ORCH-105: registering sets a node READY and updates its description and address', () => {
    startWithNode();
    expect(node('n1')).toMatchObject({ Description: description, Status: { State: 'ready', Addr: '10.0.0.9' } });
    expect(node('n1').Status.Message).toBeUndefined();
  });

  it('ORCH-105: stopping the dispatcher marks its nodes DISCONNECTED and ends their sessions', () => {
    const { agent } = startWithNode();
    dispatcher.stop();
    expect(node('n1').Status).toEqual({
      State: 'disconnected',
      Message: 'node is currently trying to find new manager',
      Addr: '10.0.0.9',
    });
    expect(agent.ended).toHaveLength(1);
  });

  it("ORCH-105: stopping the dispatcher ends its sessions even if the store can't be written", () => {
    const { agent } = startWithNode();
    store.guard = () => {
      throw new StatusError('Unknown', 'no quorum');
    };
    dispatcher.stop();
    expect(node('n1').Status.State).toBe('ready');
    expect(agent.ended).toHaveLength(1);
  });

  it('CTRL-33: the dispatcher refuses unknown nodes, and refuses all requests once it is stopped', () => {
    const { session } = startWithNode();
    expect(() => dispatcher.register('n2', description, '', new TestAgent())).toThrow(/node not registered$/);
    expect(() => dispatcher.describe('n2', description)).toThrow(/node not registered$/);
    dispatcher.stop();
    expect(() => session.report([])).toThrow(/session invalid$/);
    expect(() => dispatcher.register('n1', description, '', new TestAgent())).toThrow(/dispatcher is stopped$/);
  });

  it('ORCH-108: the dispatcher refuses more than three registrations of a node in 8 s', () => {
    addNode('n1');
    dispatcher.start();
    const agent = new TestAgent();
    for (let count = 0; count < 3; count++) dispatcher.register('n1', description, '', agent);
    expect(() => dispatcher.register('n1', description, '', agent)).toThrow(
      'rpc error: code = Unavailable desc = node n1 exceeded rate limit count of registrations',
    );
    sim.runFor(8 * second);
    expect(() => dispatcher.register('n1', description, '', agent)).not.toThrow();
    // An agent that registers again isn't notified of its old session's end.
    expect(agent.ended).toEqual([]);
  });

  it("the dispatcher stores a node's description only if it has changed", () => {
    startWithNode();
    const before = node('n1');
    dispatcher.describe('n1', { ...description });
    settle();
    expect(node('n1')).toBe(before);
    dispatcher.describe('n1', { ...description, Hostname: 'other' });
    settle();
    expect(node('n1').Description.Hostname).toBe('other');
    expect(node('n1').Status).toEqual(before.Status);
  });

  it("the dispatcher notifies an agent when its node's role or attachments change, or the node is removed", () => {
    const { agent } = startWithNode();
    expect(agent.nodes).toEqual([]);
    store.update((tx) =>
      tx.update('node', { ...node('n1'), Attachments: [{ NetworkID: 'x', Address: '10.0.0.3/24' }] }),
    );
    settle();
    store.update((tx) => tx.update('node', { ...node('n1'), Role: 'manager' }));
    settle();
    expect(agent.nodes.map(({ Role }) => Role)).toEqual(['worker', 'manager']);
    store.update((tx) => tx.remove('node', 'n1'));
    settle();
    expect(agent.ended).toEqual([]);
    settle(6 * second);
    expect(agent.ended).toEqual(['node removed']);
  });
});

describe('heartbeats', () => {
  it('ORCH-101: heartbeats schedule no simulation events while the node is reachable', () => {
    startWithNode();
    settle(second);
    sim.runFor(minute); // the registration timeout has passed
    expect(sim.next).toBeUndefined();
  });

  it('ORCH-101: an unreachable node goes DOWN with `heartbeat failure` after 2 to 3 periods of 4.5 to 5.5 s', () => {
    const { agent } = startWithNode();
    sim.runFor(100 * second);
    dispatcher.setReachable('n1', false);
    const cut = sim.now;
    while (node('n1').Status.State === 'ready') expect(sim.step()).toBe(true);
    expect(sim.now - cut).toBeGreaterThan(2 * 4.5 * second);
    expect(sim.now - cut).toBeLessThanOrEqual(3 * 5.5 * second);
    expect(node('n1').Status).toMatchObject({ State: 'down', Message: 'heartbeat failure', Addr: '10.0.0.9' });
    expect(agent.ended).toEqual(['heartbeat failure']);
  });

  it("ORCH-101: heartbeat periods follow the cluster's setting, with jitter between nodes", () => {
    store.update((tx) =>
      tx.create('cluster', {
        ID: 'c',
        Spec: { Name: 'default', Labels: {}, Dispatcher: { HeartbeatPeriod: 20e9 } },
        JoinTokens: { Worker: '', Manager: '' },
      } as never),
    );
    dispatcher.start();
    const times: Micros[] = [];
    for (let index = 0; index < 20; index++) {
      const id = `n${index}`;
      addNode(id);
      join(id);
      dispatcher.setReachable(id, false);
      const cut = sim.now;
      while (node(id).Status.State === 'ready') sim.step();
      times.push(sim.now - cut);
    }
    for (const time of times) {
      expect(time).toBeGreaterThanOrEqual(3 * 19.5 * second - second);
      expect(time).toBeLessThanOrEqual(3 * 20.5 * second);
    }
    expect(new Set(times).size).toBeGreaterThan(10);
  });

  it('ORCH-101: a node stays READY through a short outage, and its statuses and assignments arrive afterwards', () => {
    const { agent, session } = startWithNode();
    addTask('t', 'n1', 'assigned');
    settle();
    dispatcher.setReachable('n1', false);
    session.report([{ taskID: 't', status: status('accepted') }]);
    change('t', { DesiredState: 'shutdown' });
    sim.runFor(3 * second);
    expect(store.get('task', 't')!.Status.State).toBe('assigned');
    expect(agent.received).toHaveLength(2);
    dispatcher.setReachable('n1', true);
    settle();
    expect(store.get('task', 't')!.Status.State).toBe('accepted');
    expect(agent.received.at(-1)!.update[0]!.DesiredState).toBe('shutdown');
    sim.runFor(minute);
    expect(node('n1').Status.State).toBe('ready');
    expect(agent.ended).toEqual([]);
  });

  it('ORCH-101, CTRL-24: a node whose agent closes its session goes DOWN after the grace period', () => {
    const { agent, session } = startWithNode();
    session.close();
    sim.runFor(5 * second);
    expect(node('n1').Status.State).toBe('ready');
    sim.runFor(15 * second);
    expect(node('n1').Status).toMatchObject({ State: 'down', Message: 'heartbeat failure' });
    expect(agent.ended).toEqual([]);
  });

  it("an unreachable node can't register with the dispatcher", () => {
    addNode('n1');
    dispatcher.start();
    dispatcher.setReachable('n1', false);
    expect(() => dispatcher.register('n1', description, '', new TestAgent())).toThrow(/context deadline exceeded$/);
    dispatcher.setReachable('n1', true);
    expect(() => join('n1')).not.toThrow();
  });

  it('ORCH-102: the tasks of a node that is down keep their observed state', () => {
    startWithNode();
    addTask('t', 'n1', 'running');
    dispatcher.setReachable('n1', false);
    sim.runFor(minute);
    expect(store.get('task', 't')!.Status).toMatchObject({ State: 'running', Message: 'before' });
  });

  it('ORCH-103: after a node is DOWN for 24 h, its tasks in states ASSIGNED to RUNNING become ORPHANED', () => {
    startWithNode();
    addTask('running', 'n1', 'running');
    addTask('done', 'n1', 'complete');
    addTask('assigned', 'n1', 'assigned');
    addTask('pending', 'n1', 'pending');
    const { Timestamp } = store.get('task', 'running')!.Status;
    dispatcher.setReachable('n1', false);
    sim.runFor(24 * hour);
    expect(store.get('task', 'running')!.Status.State).toBe('running');
    sim.runFor(minute);
    expect(store.get('task', 'running')!.Status).toEqual({ State: 'orphaned', Message: 'before', Timestamp });
    expect(store.get('task', 'done')!.Status.State).toBe('complete');
    expect(store.get('task', 'assigned')!.Status.State).toBe('orphaned');
    expect(store.get('task', 'pending')!.Status.State).toBe('pending');
  });

  it('ORCH-103: a node that returns within 24 h keeps its tasks, and a new leader restarts that timer', () => {
    startWithNode();
    addTask('t', 'n1', 'running');
    dispatcher.setReachable('n1', false);
    sim.runFor(23 * hour);
    dispatcher.stop();
    dispatcher.start();
    sim.runFor(23 * hour);
    expect(store.get('task', 't')!.Status.State).toBe('running');
    dispatcher.setReachable('n1', true);
    join('n1');
    sim.runFor(30 * hour);
    expect(store.get('task', 't')!.Status.State).toBe('running');
  });

  it("ORCH-104, CTRL-30: a new leader marks nodes UNKNOWN, then DOWN if they don't register within 30 s", () => {
    addNode('n1', 'ready');
    addNode('n2', 'ready');
    addNode('n3', 'down');
    dispatcher.start();
    expect(node('n1').Status).toMatchObject({
      State: 'unknown',
      Message: 'Node moved to "unknown" state due to leadership change in cluster',
    });
    expect(node('n3').Status.State).toBe('down');
    join('n1');
    sim.runFor(29 * second);
    expect(node('n2').Status.State).toBe('unknown');
    sim.runFor(2 * second);
    expect(node('n1').Status.State).toBe('ready');
    expect(node('n2').Status).toEqual({ State: 'down', Message: 'heartbeat failure for node in "unknown" state' });
  });
});

describe("the dispatcher's assignments to agents", () => {
  it('ORCH-106: an agent first gets all its tasks in state ASSIGNED or later, with their secrets and configs', () => {
    addNode('n1');
    store.update((tx) => {
      tx.create('secret', { ID: 'sec', Spec: { Name: 'sec' } });
      tx.create('config', { ID: 'con', Spec: { Name: 'con' } });
    });
    const Spec = {
      ContainerSpec: {
        Secrets: [{ SecretID: 'sec', SecretName: 'sec' }],
        Configs: [{ ConfigID: 'con', ConfigName: 'con' }],
      },
    };
    addTask('pending', 'n1', 'pending');
    addTask('assigned', 'n1', 'assigned', { Spec });
    addTask('stopping', 'n1', 'running', { DesiredState: 'shutdown', Spec });
    addTask('finished', 'n1', 'complete');
    addTask('elsewhere', 'n2', 'assigned');
    dispatcher.start();
    const agent = new TestAgent();
    join('n1', agent);
    expect(agent.received).toHaveLength(1);
    const [first] = agent.received;
    expect(first!.type).toBe('complete');
    expect(first!.update.map(({ ID }) => ID)).toEqual(['assigned', 'stopping', 'finished']);
    expect(first!.secrets.map(({ ID }) => ID)).toEqual(['sec']);
    expect(first!.configs.map(({ ID }) => ID)).toEqual(['con']);
  });

  it('ORCH-124: the dispatcher sends assignments in a batch, 100 ms after the last change', () => {
    const { agent } = startWithNode();
    addTask('a', 'n1', 'assigned');
    sim.runFor(80 * millisecond);
    addTask('b', 'n1', 'assigned');
    sim.runFor(99 * millisecond);
    expect(agent.received).toHaveLength(1);
    sim.runFor(1 * millisecond);
    expect(agent.received[1]).toMatchObject({ type: 'incremental', remove: [] });
    expect(agent.received[1]!.update.map(({ ID }) => ID)).toEqual(['a', 'b']);
  });

  it('ORCH-124: the dispatcher sends a full batch of 100 assignment changes immediately', () => {
    const { agent } = startWithNode();
    for (let index = 0; index < 250; index++) addTask(`t${index}`, 'n1', 'assigned');
    sim.runFor(0);
    expect(agent.received.slice(1).map(({ update }) => update.length)).toEqual([100, 100]);
    settle();
    expect(agent.received.at(-1)!.update).toHaveLength(50);
  });

  it('ORCH-13: an agent is sent changes of desired state and task deletions, but not its own status reports', () => {
    const { agent, session } = startWithNode();
    addTask('t', 'n1', 'assigned');
    settle();
    session.report([{ taskID: 't', status: status('running') }]);
    settle();
    expect(agent.received).toHaveLength(2);
    change('t', { DesiredState: 'remove' });
    settle();
    expect(agent.received[2]).toMatchObject({ update: [{ ID: 't', DesiredState: 'remove' }], remove: [] });
    store.update((tx) => tx.remove('task', 't'));
    settle();
    expect(agent.received[3]).toMatchObject({ update: [], remove: ['t'] });
  });

  it('a task that is created and deleted within one batch is sent to the agent only as a removal', () => {
    const { agent } = startWithNode();
    addTask('t', 'n1', 'assigned');
    store.update((tx) => tx.remove('task', 't'));
    settle();
    expect(agent.received[1]).toMatchObject({ update: [], remove: ['t'] });
  });
});

describe('task status reports', () => {
  it('ORCH-124: status reports are committed together after 100 ms, with AppliedAt set', () => {
    const { session } = startWithNode();
    addTask('a', 'n1', 'assigned');
    addTask('b', 'n1', 'assigned');
    settle();
    const { index } = store;
    const reported = status('running', 'started');
    session.report([{ taskID: 'a', status: reported }]);
    sim.runFor(60 * millisecond);
    session.report([{ taskID: 'b', status: reported }]);
    expect(store.index).toBe(index);
    sim.runFor(40 * millisecond);
    expect(store.index).toBe(index + 1);
    expect(store.get('task', 'a')!.Status).toEqual({ ...reported, AppliedAt: sim.timestamp });
    expect(store.get('task', 'b')!.Status.State).toBe('running');
  });

  it('ORCH-124: the dispatcher commits immediately once 10,000 status reports are queued', () => {
    const { session } = startWithNode();
    for (let index = 0; index < 10_000; index++) addTask(`t${index}`, 'n1', 'assigned');
    settle();
    const reports = Array.from({ length: 10_000 }, (_, index) => ({ taskID: `t${index}`, status: status('accepted') }));
    session.report(reports.slice(0, 9_999));
    expect(store.get('task', 't0')!.Status.State).toBe('assigned');
    session.report(reports.slice(9_999));
    expect(store.get('task', 't0')!.Status.State).toBe('accepted');
  });

  it("ORCH-12: a status report can't move a task to an earlier state, but can change its message", () => {
    const { session } = startWithNode();
    addTask('t', 'n1', 'running');
    settle();
    session.report([{ taskID: 't', status: status('starting') }]);
    settle();
    expect(store.get('task', 't')!.Status.State).toBe('running');
    session.report([{ taskID: 't', status: status('running', 'again') }]);
    settle();
    expect(store.get('task', 't')!.Status.Message).toBe('again');
    session.report([{ taskID: 't', status: status('failed') }]);
    session.report([{ taskID: 't', status: status('running') }]);
    settle();
    expect(store.get('task', 't')!.Status.State).toBe('failed');
  });

  it("the dispatcher ignores status reports for unknown tasks and for other nodes' tasks", () => {
    const { session } = startWithNode();
    addTask('other', 'n2', 'assigned');
    session.report([
      { taskID: 'other', status: status('running') },
      { taskID: 'nobody', status: status('running') },
    ]);
    settle();
    expect(store.get('task', 'other')!.Status.State).toBe('assigned');
  });

  it('CTRL-10: the dispatcher commits status reports in transactions of at most 200 tasks', () => {
    const { session } = startWithNode();
    const ids = Array.from({ length: 450 }, (_, index) => `t${index}`);
    for (const id of ids) addTask(id, 'n1', 'assigned');
    settle();
    const sizes: number[] = [];
    store.observe(['task'], (changes) => sizes.push(changes.length));
    session.report(ids.map((taskID) => ({ taskID, status: status('running') })));
    settle();
    expect(sizes).toEqual([200, 200, 50]);
  });

  it('CTRL-7: the dispatcher keeps status reports while there is no quorum, and commits them when it returns', () => {
    const { session } = startWithNode();
    addTask('t', 'n1', 'assigned');
    settle();
    store.guard = () => {
      throw new StatusError('Unknown', 'no quorum');
    };
    session.report([{ taskID: 't', status: status('running') }]);
    sim.runFor(5 * second);
    expect(store.get('task', 't')!.Status.State).toBe('assigned');
    store.guard = () => {};
    sim.runFor(2 * second);
    expect(store.get('task', 't')!.Status.State).toBe('running');
  });
});
