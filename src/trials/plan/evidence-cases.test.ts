import { expect, it } from 'vitest';
import type { ContainerSpec, Node, Service, ServiceSpec, Task, TaskSpec } from '../../api';
import { nodesFor, openRisks, provenSettings } from '../../stack/change/changed-service';
import { uncertainSettings } from '../../stack/change/fields';

const specOf = (container: ContainerSpec): TaskSpec => ({ ContainerSpec: { Image: 'api:1', ...container } });
const taskOf = (Spec: TaskSpec, NodeID = 'a', State = 'running', DesiredState = 'running') =>
  ({ Spec, NodeID, DesiredState, Status: { State } }) as Task;
const provenOn = (wanted: TaskSpec, ...tasks: Task[]) => [
  ...(provenSettings({ tasks }).get(uncertainSettings(wanted)[0]!.key) ?? []),
];
const user = { User: 'app' };
const admin = { CapabilityAdd: ['CAP_NET_ADMIN'] };
const logTo = (address: string): TaskSpec => ({ LogDriver: { Name: 'gelf', Options: { address } } });
const volumeAt = (device: string) =>
  specOf({ Mounts: [{ Type: 'volume', Source: 'a', VolumeOptions: { DriverConfig: { Options: { device } } } }] });

it.each<[string, TaskSpec, TaskSpec, boolean]>([
  ['the same user and image', specOf(user), specOf(user), true],
  ['the same user, with a digest', specOf({ ...user, Image: 'api:1@sha256:ab' }), specOf(user), true],
  ['the same user in another image', specOf({ ...user, Image: 'db:1' }), specOf(user), false],
  ['another user', specOf({ User: 'root' }), specOf(user), false],
  ['the same capability in another image', specOf({ ...admin, Image: 'db:1' }), specOf(admin), true],
  ['the same log server', logTo('a'), logTo('a'), true],
  ['the same volume on another device', volumeAt('b'), volumeAt('a'), false],
  ['another log server', logTo('b'), logTo('a'), false],
])('plan decides whether a running task with %s proves that a setting works', (_, running, wanted, isProven) => {
  expect(provenOn(wanted, taskOf(running))).toEqual(isProven ? ['a'] : []);
});

it.each([
  ['failed', 'shutdown'],
  ['complete', 'shutdown'],
  ['starting', 'running'],
  ['running', 'shutdown'],
])("a task in the state %s with the desired state %s doesn't prove that a setting works", (state, desired) => {
  expect(provenOn(specOf(user), taskOf(specOf(user), 'a', state, desired))).toEqual([]);
});

it('provenSettings lists every node on which a task runs with a setting', () => {
  const spec = specOf(admin);
  expect(provenOn(spec, taskOf(spec, 'a'), taskOf(spec, 'b'), taskOf(specOf({}), 'c'))).toEqual(['a', 'b']);
});

it.each([
  [[['A=1', 'B=1']], ['A', 'B']],
  [[['A=1', 'B=1'], ['B=2']], ['B']],
  [[['A=1'], []], []],
  [[], ['OLD']],
])('plan counts a variable as removed only if all running tasks have it: %j', (environments, removed) => {
  const running = environments.map((Env) => taskOf(specOf({ Env })));
  const before = { Spec: { TaskTemplate: specOf({ Env: ['OLD=1'] }) } } as Service;
  const wanted = { TaskTemplate: specOf({}) } as ServiceSpec;
  expect(openRisks({ before, running, wanted })).toEqual(removed.map((name) => ({ without: `environment: ${name}` })));
  expect(openRisks({ before: undefined, running: [], wanted })).toEqual([]);
});

it('nodesFor returns only the nodes that are ready, active and meet the constraints', () => {
  const nodes = [
    ['a', 'worker', 'active', 'ready'],
    ['b', 'manager', 'active', 'ready'],
    ['c', 'worker', 'drain', 'ready'],
    ['d', 'worker', 'active', 'down'],
  ].map(([ID, Role, Availability, State]) => ({ ID, Spec: { Role, Availability }, Status: { State } }) as Node);
  const spec: ServiceSpec = { Name: 'api', TaskTemplate: { Placement: { Constraints: ['node.role==worker'] } } };
  expect(nodesFor(spec, { nodes }).map(({ ID }) => ID)).toEqual(['a']);
});
