import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { run } from '../testing/run';
import { check } from './command';

const stack = (services: string, edge = 'external: true') => `services: {${services}}\nnetworks: {edge: {${edge}}}\n`;
const onEdge = (name: string, more = '') => `${name}: {image: nginx, networks: [edge], ${more}}`;
const repository = {
  'proxy/stack.yml': stack(onEdge('front'), 'name: edge'),
  'shop/stack.yml': stack(onEdge('app')),
  'shop/settings.yml': 'title: Shop\n',
};

async function findings(...args: string[]): Promise<string[]> {
  const { diagnostics } = JSON.parse((await run(check, '--format=json', ...args)).out);
  return diagnostics.map(({ severity, code }: Record<string, string>) => `${severity} ${code}`);
}

it('check says which stacks a folder has, and fails for a folder without one', async () => {
  expect(await run(check, folderWith(repository))).toMatchObject({
    status: 0,
    out: expect.stringMatching(/^Found 2 stacks.* in 2 files/s),
  });
  expect(await run(check, folderWith({}))).toEqual({ status: 2, out: '', err: expect.stringContaining('no stack') });
});

it("check uses the project's cluster, on which another stack may create an external network", async () => {
  const project = { ...repository, 'swarmscope.yml': 'cluster: c.yml\n', 'c.yml': 'networks: [other]\n' };
  expect(await findings(folderWith(project))).toEqual([]);
  expect(await findings(`${folderWith(project)}/shop/stack.yml`)).toEqual([]);

  const folder = folderWith({ ...project, 'proxy/stack.yml': stack(onEdge('front'), ''), 'd.yml': 'networks: [edge]' });
  expect(await findings(folder)).toEqual(['error missing-object']);
  expect(await findings(folder, `--cluster=${folder}/d.yml`)).toEqual([]);
});

it('a missing file that git ignores is a note, and --fail-on warning passes it', async () => {
  const files = { 'stack.yml': stack(onEdge('app', 'env_file: a.env')) };
  const folder = folderWith({ ...files, '.gitignore': '*.env\n' });

  expect(await findings(folder)).toEqual(['information missing-file']);
  expect(await findings(`${folder}/stack.yml`)).toEqual(['information missing-file']);
  expect((await run(check, '--fail-on=warning', folder)).status).toBe(0);
  expect((await run(check, '--fail-on=warning', folderWith(files))).status).toBe(1);
  expect((await run(check, folderWith(files))).status).toBe(1);
});

it.each([
  ['information', onEdge('front')],
  ['information', onEdge('front', 'environment: {URL: "http://shop_app", DB_USER: app}')],
  ['information', `${onEdge('front')}, job: {image: x, environment: {URL: "http://app"}}`],
  ['error', onEdge('front', 'environment: {URL: "http://tasks.app"}')],
  ['error', onEdge('front', 'env_file: a.env')],
  ['error', onEdge('front', 'volumes: ["./a.conf:/etc/nginx/conf.d/a.conf:ro"]')],
])('a shared name has the severity %s beside %s', async (severity, services) => {
  const folder = folderWith({
    ...repository,
    'blog/stack.yml': stack(onEdge('app')),
    'proxy/stack.yml': stack(services),
    'proxy/a.env': 'API_HOST=app\r\n',
    'proxy/a.conf': 'upstream all { server app; }',
  });
  expect((await findings(folder)).filter((text) => text.endsWith('ambiguous-name'))).toEqual(
    Array(2).fill(`${severity} ambiguous-name`),
  );
});

it("check takes the project's variables, and its ignored codes in any spelling", async () => {
  const files = { ...repository, 'blog/stack.yml': stack(onEdge('app', 'user: $BLOG_USER')), 'a.env': 'BLOG_USER=1' };
  expect(await findings(folderWith(files))).toHaveLength(3);
  expect(
    await findings(folderWith({ ...files, 'swarmscope.yml': 'variables: a.env\nignore: [ambiguous-name]' })),
  ).toEqual([]);
});

it('check refuses a file of variables above 8 MB', async () => {
  const folder = folderWith({ ...repository, most: '#'.repeat(8 * 2 ** 20), more: '#'.repeat(8 * 2 ** 20 + 1) });
  expect((await run(check, folder, `--variables=${folder}/most`)).status).toBe(0);
  expect(await run(check, folder, `--variables=${folder}/more`)).toMatchObject({
    status: 2,
    err: expect.stringContaining('limit of 8 MB'),
  });
});
