// Keeps what the commands print for our examples and fixtures. After a change that you mean, run this test with `-u`.
import fs from 'node:fs';
import path from 'node:path';
import { zip } from 'es-toolkit/array';
import { expect, it } from 'vitest';
import { check } from '../src/program/check';
import { plan } from '../src/program/plan';
import { makeChange } from '../src/program/testing/change';
import type { Format } from '../src/program/testing/formats';
import { runInFormats } from '../src/program/testing/formats';
import { servedSwarm } from '../src/program/testing/served-swarm';
import { deployStack } from '../src/stack/deploy/deploy';
import { readStack } from '../src/stack/deploy/read';

const root = path.resolve(import.meta.dirname, '..');
const commands = { check, plan };

function filesIn(folder: string): Record<string, string> {
  const names = fs.readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).sort();
  const files = names.filter((name) => fs.statSync(path.join(root, folder, name)).isFile());
  return Object.fromEntries(files.map((name) => [name, fs.readFileSync(path.join(root, folder, name), 'utf8')]));
}

/** Lists the members of JSON by their paths and in one order. A small one takes a single line. */
function jsonLines(value: unknown, at = ''): string[] {
  const sorted = (_: string, part: unknown) =>
    part && typeof part === 'object' && !Array.isArray(part) ? Object.fromEntries(Object.entries(part).sort()) : part;
  const text = JSON.stringify(value, sorted);
  if (typeof value !== 'object' || text.length < 400 || /(rollouts|connections)\.\d+$/.test(at))
    return [`${at} ${text}`];

  return Object.entries(JSON.parse(text)).flatMap(([key, part]) => jsonLines(part, `${at}.${key}`));
}

/** Returns a command's entry in a golden file. */
function entryOf(line: string, { status, out, err }: { status: number; out: string; err: string }): string {
  const shown = line.includes('json') && out ? `${jsonLines(JSON.parse(out)).join('\n')}\n` : out;
  return `$ ${line}\n${shown}${err.replace(/^(?=.)/gm, '2> ')}status ${status}\n`;
}

function transcript(repository: ReturnType<typeof makeChange>) {
  return {
    async run(line: string) {
      const [name, ...args] = line.split(' ');
      return entryOf(line, await repository.run(commands[name as keyof typeof commands], args));
    },

    /** Returns an entry for each format, all from one analysis. */
    async draw(line: string, formats: Format[], ...hidden: string[]) {
      const [name, ...args] = line.split(' ');
      const results = await runInFormats(name, [...args, ...hidden], formats);
      return results.map(({ format, ...result }) =>
        entryOf(format === 'text' ? line : `${line} --format=${format}`, result),
      );
    },

    async compare(name: string, entries: readonly unknown[]) {
      const text = entries
        .join('\n')
        .replaceAll(repository.root, '.')
        .replaceAll(repository.git('rev-parse', '--short=7', 'HEAD').trim(), 'COMMIT')
        .replace(/\b[a-z\d]{25}\b/g, 'ID')
        .replace(/\d{4}-\d\d-\d\d[T ][\d:.]+( UTC|Z)?/g, 'TIME')
        .replace(/unix:\/\/\S+\/s\b/g, 'SWARM');
      await expect(text).toMatchFileSnapshot(`golden/${name}.txt`);
    },
  };
}

it.each(['talk', 'repository'])('the example %s', async (name) => {
  const { run, draw, compare } = transcript(makeChange(filesIn(`examples/${name}`)));
  await compare(`example-${name}`, [
    await run('check'),
    await run('check --format=json'),
    ...(await draw('plan', ['text', 'json'])),
    ...(await draw('connections', ['text', 'json'])),
  ]);
});

it('each stack among the fixtures', async () => {
  const stacks = Object.entries(filesIn('test/fixtures/stacks')).filter(([name]) => name.endsWith('.yml'));
  const repository = makeChange({});
  const { run, compare } = transcript(repository);
  const entries = [];
  for (const [name, text] of stacks) {
    repository.write({ [name]: text });
    entries.push(await run(`check ${name}`), await run(`plan --stack app --assume --fail-on doubt ${name}`));
    repository.write({ [name]: null });
  }
  await compare('fixtures', entries);
});

/** Each change replaces a text in the shop's stack file. */
const changes = {
  'new-image': ['acme/api:1', 'acme/api:2'],
  'refused-key': ['cache: {', 'cache: {mem_limit: 1g, '],
  'no-node': ['cache: {', 'cache: {deploy: {placement: {constraints: [node.role==chief]}}, '],
  'bad-health-check': ['cache: {', 'cache: {healthcheck: {test: [redis-cli, ping]}, '],
  crash: ['{POSTGRES_PASSWORD: example}', '{}'],
  'other-network': ['cache: {', 'cache: {networks: [apart], '],
  'container-name': ['cache: {', 'redis: {container_name: cache, '],
  'route-not-enabled': ['traefik.enable: "true"', 'note: "true"'],
  'other-volume': ['[rows:', '[other:'],
  'two-databases': ['image: postgres:16', 'image: postgres:16\n    deploy: {replicas: 2}'],
  silenced: ['cache:6379/1', 'cache:6380/1 # swarmscope-ignore-line port-not-served'],
};

it.each(Object.entries(changes))('the change %s', async (name, [from = '', to = '']) => {
  const before = filesIn('test/fixtures/project');
  const repository = makeChange(before);
  const { run, draw, compare } = transcript(repository);
  const { client, host } = await servedSwarm();
  const read = fs.promises.readFile;
  const deploy = async (stack: string) => {
    const { config, refusal } = await readStack([`${stack}/stack.yml`], { read, folder: repository.root, env: {} });
    if (!refusal) await deployStack(client, config, { stack }, { read, out() {}, err() {} }).catch(() => {});
    await client.lab.step({ milliseconds: 90_000 });
  };

  await deploy('edge');
  await deploy('shop');
  repository.write({ 'shop/stack.yml': before['shop/stack.yml']!.replace(from, to) });

  const ofFiles = zip(
    [await run('check'), await run('check --format=json')],
    await draw('connections', ['text', 'json']),
    await draw('plan --base HEAD --fail-on harm', ['text', 'json']),
  );
  const entries = [
    ...ofFiles.flat(),
    await run('check --base HEAD'),
    await run('plan'),
    await run('plan --format=markdown --fail-on harm shop/stack.yml'),
    ...(await draw('plan --fail-on harm shop/stack.yml', ['text', 'json'], '--host', host)),
  ];

  await deploy('shop');
  entries.push(...(await draw('doctor', ['text', 'markdown', 'json'], '--host', host)));
  await compare(`change-${name}`, entries);
});
