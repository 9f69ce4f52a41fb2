import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { connections, plan } from '../simulations';
import { snapshot } from '../snapshot';
import { run } from '../testing/run';
import { servedSwarm } from '../testing/served-swarm';

const shop = (network: string) => `services:
  web:
    image: nginx
    environment: {CACHE_URL: "redis://cache:6379"}
    networks: [${network}]
  cache: {image: redis, networks: [back]}
networks: {front: {}, back: {}}
`;

const shopFile = (text: string) => path.join(folderWith({ 'shop.yml': text }), 'shop.yml');

it('a broken connection has its line, cause and fix, and gives the status 1', async () => {
  const broken = await run(connections, shopFile(shop('front')));
  expect(broken.status).toBe(1);
  expect(broken.out).toMatch(/\[no-shared-network\]\n +fails {2}shop_web → cache:6379 .*shop\.yml:4\n +fix: /);

  const sound = await run(connections, shopFile(shop('back')));
  expect(sound).toMatchObject({ status: 0, out: expect.stringContaining('\n1 connection works.\n') });
});

it("a folder's arrows lead from the outside through the proxy, and --stack leaves out the others", async () => {
  const jsonOf = async (...args: string[]) =>
    JSON.parse((await run(connections, '--format', 'json', ...args, 'examples/repository')).out);

  const { boxes, arrows, connections: listed } = await jsonOf('--stack', 'blog');
  expect(boxes).toMatchObject([{ name: 'blog.example.test' }, { name: 'blog_site' }, { kind: 'proxy' }]);
  expect(arrows).toMatchObject([{ connections: [0] }, { connections: [0], label: 'blog.example.test' }]);
  expect(listed).toMatchObject([{ status: 'works', place: expect.stringMatching(/stack\.yml:8$/) }]);

  expect((await jsonOf()).connections).toHaveLength(5);
});

it.each(['text', 'json', 'mermaid'])('a refused stack gives the status 2, and hides no other (%s)', async (format) => {
  const bad = 'services:\n  web: {image: nginx, imagee: x}\n';
  const folder = folderWith({ 'shop/stack.yml': shop('back'), 'blog/stack.yml': bad });
  const { status, out, err } = await run(connections, '--format', format, folder);

  expect(status).toBe(2);
  expect(out).toContain('cache:6379');
  expect(out + err).toContain('imagee');
});

it('a stack that the swarm refuses is reported with its file', async () => {
  const web = 'services:\n  web: {image: nginx, ports: ["80:80"]}\n';
  const { out } = await run(
    connections,
    folderWith({
      'a/stack.yml': web,
      'b/stack.yml': web,
      'swarmscope.yml': 'stacks: {a: {files: [a/stack.yml]}, b: {files: [b/stack.yml]}}',
    }),
  );
  expect(out).toMatch(/b.stack\.yml:2 +The stack b can't be deployed/);
  expect(out).not.toContain("The stack a can't");
});

it("a variable's name can't forge a line", async () => {
  const { out } = await run(connections, shopFile(shop('back').replace('CACHE_URL', '"A\\n::error::\\e[2J_URL"')));
  expect(out).toContain('A\\n::error::\\u001b[2J_URL');
});

it('a swarm and its snapshot show the running services, and files show their deployment', async () => {
  const { client, write, outputOf } = await servedSwarm();
  const Labels = { 'com.docker.stack.namespace': 'shop' };
  for (const [name, Image, Target, Env] of [
    ['web', 'nginx', 'shop_front', ['CACHE_URL=redis://cache:6379']],
    ['cache', 'redis', 'shop_back', []],
  ] as const) {
    await client.networks.create({ Name: Target, Driver: 'overlay', Labels });
    const TaskTemplate = { ContainerSpec: { Image, Env }, Networks: [{ Target, Aliases: [name] }] };
    await client.services.create({ Name: `shop_${name}`, Labels, TaskTemplate });
  }
  await client.lab.step({ milliseconds: 60_000 });

  const running = await outputOf(connections, 'shop');
  expect(running).toMatch(/running stack shop.*\n1 connection fails/s);
  expect(await outputOf(connections)).toMatch(/running services.*\n1 connection fails/s);
  expect(await outputOf(connections, 'blog')).toContain('no stack blog. It has shop');
  expect(await outputOf(connections, write('shop.yml', shop('back')))).toMatch(/files.*\n1 connection works/s);

  const saved = write('prod.json', '');
  await outputOf(snapshot, '-o', saved);
  const { status, out } = await run(connections, '--cluster', saved, 'shop');
  expect([status, out.replace(`the swarm in ${saved}`, '')]).toEqual([1, running.replace(/the swarm at \S+(?=:)/, '')]);

  const unchanged = await outputOf(plan, '--format', 'markdown', write('shop.yml', shop('front')));
  expect(unchanged).toContain('Already failing: ');
  expect(unchanged).not.toContain('mermaid');
});

it("a stack's name needs a swarm", async () => {
  expect(await run(connections, 'shop')).toMatchObject({ status: 2, err: expect.stringContaining('add --context') });
});

it.each(['shop/stack.yml', '.'])('the Markdown of the plan of %s has the map of the change', async (name) => {
  const folder = folderWith({ 'shop/stack.yml': shop('front') });
  const { out } = await run(plan, '--format', 'markdown', path.join(folder, name));

  expect(out).toMatch(/\n\n```mermaid\nflowchart LR\n[^`]*==x\|"cache:6379 \(broken\)"[^`]*\n```\n\n/);
});
