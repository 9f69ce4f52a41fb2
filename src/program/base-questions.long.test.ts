// A status that depends on a guess is 2, and a report on a change keeps the invented swarm to itself.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables in this form
import { describe, expect, it } from 'vitest';
import { makeChange } from './testing/change';

const file = (services: object, more: object = {}) => JSON.stringify({ services, ...more });
const web = (more: object = {}) => ({ image: 'nginx:1.27', deploy: { mode: 'global' }, ...more });
const database = (volume: string, constraints: string[] = []) =>
  file(
    { db: { image: 'redis:7', volumes: [`${volume}:/data`], deploy: { placement: { constraints } } } },
    { volumes: { [volume]: {} } },
  );
const headline = (out: string) => out.split('\n')[0];

describe('an unsure file', () => {
  const project = { 'stack.yml': database('rows'), 'stack.dev.yml': database('rows') };

  it('that would stop the change gives 2, until the user says whether it is deployed', async () => {
    const change = makeChange(project, { 'stack.dev.yml': database('tables') });
    const { status, out } = await change.plan();
    expect(headline(out)).toContain('the change would be stopped if you deploy stack.dev.yml');
    expect(status).toBe(2);
    expect((await change.plan('--fail-on', 'failure')).status).toBe(0);

    change.write({ 'swarmscope.yml': /add "(exclude: .*?)"/.exec(out)?.[1] ?? '' });
    expect(await change.plan()).toMatchObject({ status: 0, out: expect.not.stringContaining('removed') });
    change.write({ 'swarmscope.yml': 'stacks: {shop: stack.dev.yml}' });
    expect((await change.plan()).status).toBe(1);
  });

  it('passes with a sound edit, and if it is emptied', async () => {
    const change = makeChange(project, { 'stack.dev.yml': database('rows').replace('redis:7', 'redis:7.4') });
    expect((await change.plan()).status).toBe(0);

    change.write({ 'stack.dev.yml': '' });
    expect((await change.plan()).status).toBe(0);
  });
});

it('an emptied Compose file is removed, unless a command deploys it', async () => {
  const project = { 'a/stack.yml': file({ web: web() }), 'b/compose.yml': file({ b: web() }) };
  const change = makeChange(project, { 'b/compose.yml': '# Gone\n' });
  expect(await change.plan()).toMatchObject({ status: 0, out: expect.stringContaining('1 stack is removed') });

  change.commit({ ...project, 'go.sh': 'docker stack deploy -c b/compose.yml b' });
  change.write({ 'b/compose.yml': '' });
  expect((await change.plan()).status).toBe(1);
});

it('a pipeline’s file on the server counts more than a note’s', async () => {
  const change = makeChange(
    {
      'go.sh': 'ssh host docker stack deploy -c /srv/docker-stack.yml shop',
      'IDEAS.md': '```sh\ndocker stack deploy -c ops/compose.prod.yml draft\n```\n',
      'ops/compose.prod.yml': database('rows'),
      'ops/docker-stack.yml': database('rows'),
    },
    { 'ops/docker-stack.yml': database('tables') },
  );
  expect(await change.plan()).toMatchObject({ status: 1, out: expect.stringContaining('shop_rows') });

  change.write({ 'ops/docker-stack.yml': database('rows'), 'ops/compose.prod.yml': database('tables') });
  expect((await change.plan()).status).toBe(2);
});

it.each([
  ['backup.sh', 1],
  ['deploy.sh', 2],
])('a stack outside the list of %s gives %i', async (script, expected) => {
  const stacks = Object.fromEntries(['a', 'b', 'c'].map((name) => [`${name}/stack.yml`, database('rows')]));
  const commands = 'docker stack deploy -c a/stack.yml a\ndocker stack deploy -c b/stack.yml b\n';
  const change = makeChange({ ...stacks, [script]: commands }, { 'c/stack.yml': database('tables') });

  expect((await change.plan()).status).toBe(expected);
});

it.each(['exclude: [a]', 'stacks: {b: b/stack.yml}'])('a change can’t hide its edit with "%s"', async (line) => {
  const change = makeChange({ 'a/stack.yml': database('rows'), 'b/stack.yml': file({ web: web() }) });
  change.write({ 'swarmscope.yml': line });
  expect((await change.plan()).status).toBe(0);

  change.write({ 'a/stack.yml': database('tables') });
  expect(await change.plan()).toMatchObject({ status: 2, out: expect.stringContaining('also takes it out') });
});

it.each(['--skip-worktree', '--assume-unchanged'])('%s hides no edit', async (flag) => {
  const change = makeChange({ 'stack.yml': database('rows') });
  change.git('update-index', flag, 'stack.yml');
  expect(JSON.parse((await change.plan('--format', 'json')).out).base.files).toEqual([]);

  change.write({ 'stack.yml': database('tables') });
  expect((await change.plan()).status).toBe(1);
});

describe('the report on a change', () => {
  const placed = (label: string, more: object = {}) =>
    file(
      { main: { image: 'acme/app:1', networks: ['all'], deploy: { placement: { constraints: [label] } }, ...more } },
      { networks: { all: { external: true } } },
    );
  const others = {
    'a/stack.yml': placed('node.labels.ledger == yes', { environment: { URL: 'http://b_main:80' } }),
    'c/stack.yml': placed('node.hostname == remote', {
      volumes: ['/srv/c.conf:/c.conf'],
      environment: { URL: 'http://b_main:80' },
    }),
  };

  it('has only the needs that the base lacked, and no invented name or value', async () => {
    const change = makeChange({ ...others, 'b/stack.yml': placed('node.labels.index == yes') });
    change.write({ 'b/stack.yml': placed('node.labels.index == yes', { image: 'acme/app:2' }) });
    expect((await change.plan()).out).not.toContain('Before you deploy');

    const more = { volumes: ['/srv/b.conf:/b.conf:ro'], image: 'acme/app:${TAG:?}' };
    change.write({ 'b/stack.yml': placed('node.labels.large == yes', more) });
    const { out } = await change.plan();
    expect(out).toContain('Put large=yes on the nodes that should run b_main');
    expect(out).toContain('Put /srv/b.conf on each node');
    expect(out).toContain('Set the variable TAG.');
    expect(out).not.toMatch(/swarm-\d|docker-machine|ledger|remote|c\.conf|\/dev\/null|export/);
  });

  it('puts a new label where the data is, and knows no other node with "nodes: 1"', async () => {
    const after = { 'stack.yml': database('rows', ['node.labels.redis == 1']) };
    const change = makeChange({ 'stack.yml': database('rows') }, after);
    expect((await change.plan()).out).toContain('Put redis=1 on the node that has the data of shop_db');

    change.commit({ 'stack.yml': database('rows'), 'swarmscope.yml': 'nodes: 1' });
    change.write(after);
    const { out } = await change.plan();
    expect(out).toContain('Put redis=1 on the node: ');
    expect(out).not.toMatch(/other node|each node|second node|3 nodes/i);
  });

  it('folds equal lines, and has a removed service in its headline', async () => {
    const next = web({ image: 'nginx:1.28' });
    const change = makeChange(
      { 'stack.yml': file({ a: web(), b: web(), c: web() }) },
      { 'stack.yml': file({ a: next, b: next }) },
    );
    const { out } = await change.plan();

    expect(out).toMatch(/^ {2}shop_a, shop_b: image/m);
    expect(headline(out)).toContain('would work, as far as it was checked, and 1 removed service goes on running');
  });

  it('calls a problem fixed only if it is gone', async () => {
    const text = (line: string) =>
      `services:\n  a:\n    image: nginx\n    deploy: {mode: global}\n  b:\n    image: nginx\n${line}`;
    const ignored = '    network_mode: host';
    const change = makeChange({ 'stack.yml': text(ignored) }, { 'stack.yml': text('') });
    expect((await change.plan()).out).toContain('Fixed:');

    change.write({ 'stack.yml': text(`${ignored} # swarmscope-ignore ignored-key\n    user: a`) });
    expect((await change.plan()).out).not.toContain('Fixed:');
    change.write({ 'stack.yml': text('').replace(/ {2}b:.*/s, '') });
    expect((await change.plan()).out).not.toContain('Fixed:');
  });
});
