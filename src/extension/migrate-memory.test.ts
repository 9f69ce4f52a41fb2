import { expect, it, vi } from 'vitest';
import { migrateWorkspaceState } from './migrate-memory';
import { readAnswers, rememberAnswers } from './stacks/answers';

vi.mock('vscode', () => import('./testing/fake-editor'));

function contextWith(state: Record<string, unknown>, answers: object = {}) {
  let secret = JSON.stringify(answers);
  const update = vi.fn(async (key: string, value: unknown) => void Object.assign(state, { [key]: value }));
  const workspaceState = { get: (key: string, otherwise: unknown) => state[key] ?? otherwise, update };
  const store = async (_: string, text: string) => {
    secret = text;
  };
  migrateWorkspaceState(workspaceState as never);
  return { context: { workspaceState, secrets: { get: async () => secret, store } } as never, update };
}

const shop = 'file:///shop/stack.yml';
const blog = 'file:///blog/stack.yml';

it('a name without a swarm belongs to the simulation, and the migration runs only once', () => {
  const state = {
    'swarmscope.stackNames': [
      [shop, 'shop'],
      [blog, 'blog', 'real prod', true],
    ],
  };
  contextWith(state);

  expect(state['swarmscope.stackNames']).toEqual([
    [shop, 'shop', 'simulation'],
    [blog, 'blog', 'real prod', true],
  ]);
  expect(contextWith(state).update).not.toHaveBeenCalled();
});

it('an old DNS answer keeps its question and its text, and a new one stays as it is', () => {
  const old = { question: { name: 'db' }, asker: 'web.1', outcome: 'NXDOMAIN', text: ';; dig', trace: [] };
  const recent = { ...old, finding: { sentence: 'Its own words.' } };
  const state = { 'swarmscope.dns.history': [recent, old] };
  contextWith(state);

  expect(state['swarmscope.dns.history']).toMatchObject([recent, { ...old, finding: { name: 'db', isGood: false } }]);
});

it('the typed values that all files shared go to the simulated stacks, and never to a real swarm', async () => {
  const key = (file: string) => JSON.stringify(['simulation', file]);
  const names = [
    [shop, 'shop'],
    [blog, 'blog'],
    ['file:///prod/stack.yml', 'prod', 'real prod'],
  ];
  const own = { [key(blog)]: { values: { TAG: '3' } } };
  const { context } = contextWith({ 'swarmscope.stackNames': names }, { variables: { TAG: '2' }, sources: own });
  const sources = { ...own, [key(shop)]: { file: 'file:///shop/.env', values: { TAG: '2' } } };

  expect((await readAnswers(context)).sources).toEqual(sources);
  await rememberAnswers(context, { stacks: ['shop'] });
  expect(await readAnswers(context)).toEqual({ sources, files: [], stacks: ['shop'] });
});

it('the choice of variables outlasts the secret storage, and a typed value is kept only there', async () => {
  const state = {};
  const source = { projectFiles: ['file:///shop/prod.env'], values: { DB_PASSWORD: 'Zq7xKv9w' } };
  const { context } = contextWith(state);
  await rememberAnswers(context, { sources: { shop: source } });
  expect((await readAnswers(context)).sources).toEqual({ shop: source });

  const forgetful = { ...(context as object), secrets: { get: async () => undefined } } as never;
  expect((await readAnswers(forgetful)).sources).toEqual({ shop: { ...source, values: {} } });
  expect(JSON.stringify(state)).not.toContain('Zq7xKv9w');
});
