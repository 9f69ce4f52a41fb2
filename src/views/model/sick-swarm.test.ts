import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import { ClusterModel } from './cluster-model';
import { whyNoLog } from './logs';
import { commandLink } from './markdown';
import { remediesOf } from './remedies';
import { sickFirst } from './rows/service-rows';
import { ServiceTree } from './rows/service-tree';
import { sicknessText } from './sickness';
import { makeSickSwarm, sickServices } from './testing/sick-swarm';

const sick = Object.keys(sickServices);
const stacks = ['analytics', 'auth', 'blog', 'ci', 'edge', 'mail', 'monitoring', 'shop'];

let trial: TestSimulation;
let model: ClusterModel;
const settle = async (count: number) => {
  await trial.pass(60_000);
  await model.refresh();
  // The model judges at least one service in each turn of the event loop. The count can be right before the last turn.
  for (const _ of model.objects.services.values()) await new Promise((resolve) => setTimeout(resolve));
  await vi.waitFor(() => expect(model.health.sick).toBe(count));
};
beforeAll(async () => {
  trial = await openSimulation({ paused: true });
  await makeSickSwarm((request) => trial.client.transport.request(request));
  model = new ClusterModel(trial.client);
  await model.start();
  await settle(sick.length);
});
afterAll(async () => {
  model.stop();
  await trial.close();
});

const newTree = (options: Partial<ServiceTree> = {}) => Object.assign(new ServiceTree(model, () => undefined), options);
const labels = (tree: ServiceTree) => tree.roots().map(({ label }) => label);
const rowOf = (tree: ServiceTree, name: string) => tree.roots().find(({ label }) => label === name)!;
const service = (name: string) => model.objects.services.values().find(({ Spec }) => Spec.Name === name)!;

it('the Services tree lists unhealthy services first, then the collapsed stacks', () => {
  const tree = newTree();
  expect(labels(tree)).toEqual([...sick, ...stacks]);
  expect(rowOf(tree, 'mail').folding).toBe('folded');
  const inStack = tree.children(rowOf(tree, 'mail'));
  expect(inStack.map(({ label }) => label)).toEqual(['antispam', 'db', 'imap', 'queue', 'smtp', 'web', 'webhooks']);
  expect(inStack.map(({ id }) => id)).not.toContain(rowOf(tree, 'mail_db').id);
  expect(tree.pathTo(service('mail_db').ID)).toEqual([rowOf(tree, 'mail_db').id]);
  expect(tree.pathTo(service('mail_web').ID)).toEqual(['stack:mail', inStack[5]!.id]);
});

it('the flat list and the pickers show each service once, unhealthy ones first', () => {
  const flat = labels(newTree({ isFlat: true }));
  expect([flat.length, new Set(flat).size]).toEqual([60, 60]);
  expect(flat.slice(0, sick.length)).toEqual(sick);
  expect(sickFirst(model).map(({ Spec }) => Spec.Name)).toEqual(flat);
});

it('replica counts include only running tasks on ready nodes', () => {
  const [flat, grouped] = [newTree({ isFlat: true }), newTree()];
  expect(service('monitoring_cadvisor').ServiceStatus?.RunningTasks).toBe(5);
  expect(rowOf(flat, 'monitoring_cadvisor').description).toMatch(/^4\/4\b/);
  expect(rowOf(flat, 'monitoring_agent').description).toMatch(/ · 0\/4$/);
  expect(rowOf(grouped, 'monitoring').description).toMatch(/^13\/17 · 1 problem$/);
  expect(grouped.tooltip(rowOf(grouped, 'monitoring'))).toContain('agent: ');
  expect(rowOf(grouped, 'monitoring').icon.color).not.toBe(rowOf(grouped, 'auth').icon.color);
});

it("a failing service's row starts with its problem, and its hover has the ports, the address and the image", () => {
  const tree = newTree({ isFlat: true });
  expect(rowOf(tree, 'mail_smtp').description).toMatch(/^[a-z][^·]+ · 0\/2$/);
  expect(tree.tooltip(rowOf(tree, 'mail_smtp'))).toMatch(/mail\/smtp:1.4.*2525->80\/tcp.*VIP on/s);
  expect(rowOf(tree, 'shop_worker').description).toBe('3/3 · worker:1.4');
});

it("the tree's filter finds services by name, image, port and address", () => {
  const found = (text: string, onlySick = false) => labels(newTree({ filter: { text, onlySick } }));
  const [task] = model.objects.tasksOfService(service('shop_db').ID);
  expect(found('GRAFANA')).toEqual(['monitoring_grafana']);
  expect(found('redis mail')).toEqual(['mail_queue']);
  expect(found('9090')).toEqual(['monitoring_prometheus']);
  expect(found(task!.NetworksAttachments![0]!.Addresses![0]!.split('/')[0]!)).toContain('shop_db');
  expect(found('', true)).toEqual(sick);
  expect(found('postgres', true)).toEqual(['mail_db']);
  expect(found('no-such-thing')).toEqual([]);
});

it.each([
  ['shop_checkout', ['rollbackService', 'updateImage', 'showLogs']],
  ['shop_payments', ['showLogs']],
  ['blog_search', ['openStackFile', 'planStack', 'updateImage']],
  ['ci_artifacts', ['editNodeLabels']],
  ['analytics_warehouse', ['openStackFile', 'planStack', 'updateService']],
  ['monitoring_agent', []],
])('the diagnosis of the service %s offers the commands %j', (name, commands) => {
  const remedies = remediesOf(model.health.of(service(name).ID)!, service(name));
  expect(remedies.map(({ command }) => command)).toEqual(commands);
});

it('a command link keeps its argument, even if the editor decodes it twice', () => {
  const argument = { copy: 'echo "100%20" $(id)) [x](command:y)' };
  const [, query = ''] = /^\[Copy\]\(command:c\?([^()\s]*)\)$/.exec(commandLink('Copy', 'c', argument)) ?? [];
  expect(JSON.parse(decodeURIComponent(decodeURIComponent(query)))).toEqual([argument]);
});

it.each([
  ['ci_artifacts', /no container has started.*disk==ssd/],
  ['blog_search', /no container has started.*pulled/],
  ['mail_db', /don’t answer: swarm-5/],
  ['shop_db', /stdout and stderr/],
])('explains why the log of the service %s is empty', (name, text) => {
  expect(whyNoLog(model, 'service', service(name).ID)).toMatch(text);
});

it("rows don't move when a service recovers, or when one fails while the pointer is over the tree", async () => {
  const { services } = trial.client;
  const tree = newTree();
  const before = labels(tree);
  const { ID, Version, Spec } = await services.inspect('shop_checkout');
  await services.update(ID, Version.Index, Spec, { rollback: 'previous' });
  await settle(sick.length - 1);
  expect(labels(tree)).toEqual(before);

  tree.isHeld = true;
  await services.create({ Name: 'new', TaskTemplate: { ContainerSpec: { Image: 'alpine', Command: ['false'] } } });
  await settle(sick.length);
  expect(labels(tree)).toEqual([...before, 'new']);
  tree.isHeld = false;
  expect(labels(tree)).toEqual(before.with(before.indexOf('shop_checkout'), 'new'));
  tree.tidy();
  expect(labels(tree)).toEqual([...sick.filter((name) => name !== 'shop_checkout'), 'new'].sort().concat(stacks));
});

it("a crashing service's hover shows the log's error line once, even if other lines follow it", async () => {
  const hoverOf = (name: string) => sicknessText(model, trial.client, service(name).ID);
  const count = model.health.sick;
  await trial.client.services.create({ Name: 'pg', TaskTemplate: { ContainerSpec: { Image: 'postgres:16' } } });
  await settle(count + 1);
  expect(await hoverOf('pg')).toMatch(/Error in the log\*\* {2}\n`Error: Database is uninitialized.*Last lines/s);
  expect(await hoverOf('pg')).toContain('needs the variable POSTGRES\\_PASSWORD');
  expect((await hoverOf('shop_payments')).match(/FATAL: DATABASE_URL/g)).toHaveLength(1);
});
