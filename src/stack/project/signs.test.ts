// The single signs from which the search decides what a file is, and what its stack is called.
import { describe, expect, it } from 'vitest';
import { mayBeStackFile } from './candidates';
import { baseName, relativePath } from './disk';
import { projectOfFolder } from './project';
import { RepositoryScripts } from './scripts/repository-scripts';
import { memoryDisk } from './testing/memory-disk';

type Files = Record<string, string>;
const open = (files: Files) => projectOfFolder('/repo', memoryDisk(files));
const file = (service: string, body = '', rest = '') => `services: {${service}: {image: x, ${body}}}\n${rest}`;

describe('the name of a stack whose network another one joins', () => {
  const owner = (service = 'db', network = '') => file(service, 'networks: [data]', `networks: {data: {${network}}}`);
  const joiner = (name: string, body = '', service = 'web') =>
    file(service, `networks: [n], ${body}`, `networks: {n: {external: true, name: "${name}"}}`);
  const attachable = owner('db', 'attachable: true');

  it.each<[string, string, string, string, Files?]>([
    ['without another sign', 'one', owner(), joiner('store_data')],
    ['with a service of that name', 'store', owner('store'), joiner('store_data')],
    ['with an attachable network', 'store', attachable, joiner('store_data')],
    ['with a call', 'store', owner(), joiner('store_data', 'command: ping db')],
    ['with a call to the caller’s own service', 'one', owner(), joiner('store_data', 'command: ping db', 'db')],
    ['with a variable', 'one', attachable, joiner(`$\{A}_data`)],
    ['with an invalid name', 'one', attachable, joiner('-_data')],
    [
      'with a second owner',
      'one',
      attachable,
      joiner('store_data'),
      { 'three/stack.yml': owner('mq', 'attachable: true') },
    ],
    [
      'with a confirmed name',
      'one',
      attachable,
      joiner('store_data'),
      { 'three/stack.yml': joiner('one_data', '', 'api') },
    ],
  ])('%s is %s', async (_, name, first, second, more) => {
    const { stacks } = await open({ 'one/stack.yml': first, 'two/stack.yml': second, ...more });
    expect(stacks.find(({ files }) => files[0] === '/repo/one/stack.yml')?.name).toBe(name);
  });
});

it.each([
  [file('web'), true],
  [file('web').replace('services: {web: {image: x, }}', 'service:\n  web:\n    image: x'), true],
  ['networks: {}', true],
  [file('web', '', 'nodes: []'), false],
  ['scrape_configs: []', false],
])('%j may be a stack file: %s', async (text, wanted) => {
  expect(await mayBeStackFile('/repo/a.yml', memoryDisk({ 'a.yml': text }))).toBe(wanted);
});

describe('a file that lacks a declaration', () => {
  const lacking = file('web', 'networks: [back], deploy: {placement: {}}');
  const declaring = (service: string) => file(service, 'deploy: {placement: {}}', 'networks: {back: {}}');

  it.each<[string, string | undefined, Files]>([
    ['below the main file', 'suspected', { 'stack.yml': declaring('db') }],
    ['below another version of itself', undefined, { 'stack.yml': declaring('web') }],
    ['below an unrelated stack', undefined, { 'mail.yml': declaring('db') }],
    ['beside a description of nodes', undefined, { 'cluster.yml': 'nodes: []\nnetworks: {back: {}}' }],
    ['that its script edits', 'template', { 'go.sh': 'sed s/a/b/ shop/web.yml | docker stack deploy -c - shop' }],
  ])('%s is left out as %s', async (_, kind, more) => {
    const { leftOut } = await open({ 'shop/web.yml': lacking, ...more });
    expect(leftOut.find((one) => one.path === '/repo/shop/web.yml')?.kind).toBe(kind);
  });
});

describe('scripts', () => {
  async function read(files: Files, disk = memoryDisk(files)) {
    const paths = Object.keys(files).map((name) => `/repo/${name}`);
    return new RepositoryScripts('/repo', paths, disk).find(() => true);
  }

  it.each([
    ['a.sh', 'cd a; cd b; cd -; docker ps', 'a: docker ps'],
    ['a.sh', 'A="ps -a"; B=$A; docker $B', ': docker ps -a'],
    ['a.sh', 'cat <<E\ndocker stack ls\nE\n', undefined],
    ['a.sh', 'cat <<E | sh\ndocker stack ls\nE\n', ': docker stack ls'],
    ['a.sh', 'cat >b.sh <<E\ndocker stack ls\nE\n', ': docker stack ls'],
    ['a.yml', 'job: {script: [cd a, docker ps]}', 'a: docker ps'],
    ['a.yml', 'job: {src: a, dir: {}, run: docker ps}', ': docker ps'],
    ['a.yml', `${'{a: '.repeat(60)}docker ps${'}'.repeat(60)}`, undefined],
    ['a.yml', 'services: {a: {command: docker ps}}', undefined],
    ['a.yml', 'services: {a: {}}\nsteps: [docker ps]', ': docker ps'],
    ['workflows/a.yml', 'jobs: {a: {steps: [{working-directory: b, run: docker ps}]}}', 'b: docker ps'],
  ])('%s with %j runs %j', async (name, text, wanted) => {
    const [script] = await read({ [name]: text });
    const command = script?.commands.find(({ words }) => words[0] === 'docker');
    expect(command && `${command.folder ?? ''}: ${command.words.join(' ')}`).toBe(wanted);
  });

  it('a workflow’s tags come from its metadata and its repository', async () => {
    const expression = (name: string) => `"$\{{ ${name} }}"`;
    const steps = [
      `{id: m, uses: docker/metadata-action@v5, with: {images: ${expression('github.repository')}}}`,
      `{uses: build, with: {tags: ${expression('steps.m.outputs.tags')}}}`,
    ];
    const files = { 'a.yml': `on: push\njobs: {a: {steps: [${steps}]}}` };
    const [script] = await read(files, memoryDisk({ ...files, '.git/config': 'url = git@git.test:acme/shop.git' }));

    expect(script?.actions[1]?.inputs.tags).toMatch(/^acme\/shop:/);
  });

  it('one that links out of the repository isn’t used', async () => {
    const files = { 'a.sh': 'docker ps' };
    const realPath = async (path: string) => path.replace('/repo/', '/other/');
    expect(await read(files, { ...memoryDisk(files), realPath })).toEqual([]);
  });
});

it('paths may have either separator', () => {
  expect([baseName('C:\\a\\b'), relativePath('/a', '/a/b\\c/')]).toEqual(['b', 'b/c']);
});
