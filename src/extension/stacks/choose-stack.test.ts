import { beforeEach, expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import type { App } from '../app';
import type { StackDocuments } from '../stack-files/documents';
import { StackNames } from '../stack-files/stack-names';
import { realSwarmIdentity, StackVariables, simulationIdentity } from '../stack-files/variables';
import { editor, window } from '../testing/fake-editor';
import { chooseStack } from './choose-stack';
import { chooseVariables } from './choose-variables';

vi.mock('vscode', () => import('../testing/fake-editor'));

// The user always presses Enter.
vi.spyOn(window, 'showQuickPick').mockImplementation(async (items) => {
  editor.offered = items;
  return items[0];
});

const production = realSwarmIdentity('production');
const practice = vscode.Uri.file('/shop/stack.yml');
const stored = new Map<string, unknown>();
const state = { get: (key: string, or?: unknown) => stored.get(key) ?? or, update: stored.set.bind(stored) };
let swarm = production;

const names = new StackNames(state as unknown as vscode.Memento, () => swarm);
const Labels = { 'com.docker.stack.namespace': 'shop', 'com.docker.stack.image': 'nginx:1.27' };
const documents = {
  names,
  runningServices: () => [{ Spec: { Name: 'shop_web', Labels } }],
} as unknown as StackDocuments;

async function choose(call: object) {
  const chosen = (await chooseStack(documents, { isProgram: false, ...call }))!;
  return { ...chosen, paths: chosen.files.map(({ path }) => path) };
}

beforeEach(() => {
  swarm = production;
  stored.clear();
  editor.offered = [];
  editor.files = new Map([
    ['/shop/stack.yml', 'services: {web: {image: "nginx:alpine"}}'],
    ['/shop/ops/prod.yml', 'services: {web: {image: "nginx:1.27"}}'],
  ]);
});

it('a file that ran in the simulation is only a suggestion for a real swarm', async () => {
  await names.remember(practice, 'shop', simulationIdentity);
  expect((await choose({ stack: 'shop' })).paths).toEqual(['/shop/ops/prod.yml']);
  expect(editor.offered.map(({ label }) => label)).toContain('stack.yml');
  await expect(choose({ stack: 'shop', isProgram: true })).rejects.toThrow('"file" is missing');

  swarm = simulationIdentity;
  expect((await choose({ stack: 'shop' })).paths).toEqual(['/shop/stack.yml']);
});

it("naming a file for a plan doesn't make it the stack's file", async () => {
  expect((await choose({ file: practice })).stack).toBe('shop');
  expect(names.fileOf('shop')).toBeUndefined();
});

it('a base file keeps its override only on the swarm where they ran together', async () => {
  editor.files.set('/shop/dev.yml', 'services: {web: {ports: ["80:80"]}}');
  swarm = simulationIdentity;
  await names.remember(await choose({ file: vscode.Uri.file('/shop/dev.yml'), stack: 'shop' }), 'shop');
  expect((await choose({ file: practice })).paths).toEqual(['/shop/stack.yml', '/shop/dev.yml']);

  swarm = production;
  expect((await choose({ file: practice })).paths).toEqual(['/shop/stack.yml']);
});

it('the project supplies name and files, and a real swarm gets only the variables that were chosen', async () => {
  const project = 'stacks: {store: [stack.yml, ops/prod.yml]}\nvariables: ';
  editor.files.set('/shop/swarmscope.yml', `${project}a.env`).set('/shop/a.env', 'SHOP=a').set('/shop/b.env', 'SHOP=b');
  const context = { secrets: { get: state.get, store: state.update }, workspaceState: state };
  const variables = new StackVariables({ context, model: { onDidChange() {} } } as unknown as App);
  const valueOn = async (where: typeof swarm) => (await variables.of(await choose({ stack: 'store' }), where)).env.SHOP;

  const chosen = await choose({ file: practice });
  expect(chosen).toMatchObject({ stack: 'store', paths: ['/shop/stack.yml', '/shop/ops/prod.yml'] });
  expect(await valueOn(production)).toBeUndefined();

  await chooseVariables(variables, chosen, production);
  editor.files.set('/shop/swarmscope.yml', `${project}b.env`);
  expect(await valueOn(production)).toBe('a');
  expect(await valueOn(simulationIdentity)).toBe('b');
  expect(await valueOn(realSwarmIdentity('other'))).toBeUndefined();
});
