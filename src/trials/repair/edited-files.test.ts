import { describe, expect, it } from 'vitest';
import { inCommand, inFile, inLabel, inVariable } from '../../formats/place';
import type { ConnectionStep } from '../../problems/fix';
import { loadStack } from '../../stack/compose/load';
import { fileChangesOf } from './file-steps';

type Files = Record<string, string>;

/** Returns the new text of each file that a step changes. The YAML files are the stack's. */
async function edited(step: ConnectionStep, texts: Files): Promise<Files> {
  const files = Object.entries(texts).flatMap(([name, text]) => (name.endsWith('.yml') ? { name, text } : []));
  const loaded = loadStack({ files, folder: '/s', env: { HOST: 'dbb' }, envFiles: new Map(Object.entries(texts)) });
  const read = async (path: string) => new TextEncoder().encode(texts[path]);

  const changes = await fileChangesOf(step, { stack: 's', loaded, read });
  return Object.fromEntries(changes.map(({ file, after }) => [file, after]));
}

const service = 's_web';
/** A bar stands for a line break. */
const stack = (web: string, rest = '') =>
  `services:\n  web:\n    ${web.replaceAll('|', '\n    ')}\n${rest.replaceAll('|', '\n')}\n`;
const editedStack = async (step: ConnectionStep, text: string) => (await edited(step, { 's.yml': text }))['s.yml'];

describe('joining a network', () => {
  const step = { kind: 'network', service, network: 'edge' } as const;

  it.each([
    ['its name', 'edge', 'networks: {edge: {external: true}}'],
    ['another key', 'outer', 'networks: {outer: {external: true, name: edge}}'],
  ])('uses the declaration that the file has under %s', async (_, key, networks) => {
    expect(await editedStack(step, stack('networks: [default]', networks))).toBe(
      stack(`networks: [default, ${key}]`, networks),
    );
  });

  it("declares no external network that doesn't exist yet", async () => {
    expect(await editedStack({ ...step, isNew: true }, stack('image: a'))).toBeUndefined();
  });
});

describe('a misspelt external network', () => {
  const step = { kind: 'network', service, network: 'public', replaces: 'publik' } as const;
  const declared = 'networks:|  back:|  publik: {external: true} # the proxy';

  it.each([
    ['in its name', stack('networks: [edge]', 'networks: {edge: {external: true, name: publik}}')],
    ['in the old form of its name', stack('networks: [edge]', 'networks: {edge: {external: {name: publik}}}')],
    ['in a list', stack('networks: [back, publik]', `  db: {networks: [back]}|  job: {image: a}|${declared}`)],
    ['in a map', stack('networks:|  publik: {aliases: [w]}', `  db: {networks: {back: {}}}|${declared}`)],
    ['in a list that two services share', stack('networks: &own [publik]', `  db: {networks: *own}|${declared}`)],
  ])('is corrected %s', async (_, text) => {
    expect(await editedStack(step, text)).toBe(text.replaceAll('publik', 'public'));
  });

  it('is corrected in each file that names it', async () => {
    const files = {
      'a.yml': stack('image: a', declared),
      'b.yml': stack('networks: [publik]'),
      'c.yml': stack('user: a'),
    };
    expect(await edited(step, files)).toEqual({
      'a.yml': files['a.yml'].replace('publik', 'public'),
      'b.yml': stack('networks: [public]'),
    });
  });

  it("changes nothing in a stack that doesn't have it", async () => {
    expect(await editedStack(step, stack('image: a'))).toBeUndefined();
  });
});

describe('a misspelt host', () => {
  const step = { kind: 'name', service, place: inVariable('DB_HOST'), from: 'dbb', to: 'db' } as const;

  it('is corrected in an env file, but not in its comments', async () => {
    const files = { 's.yml': stack('env_file: web.env'), '/s/web.env': '# DB_HOST=dbb\nDB_HOST=dbb\nNAME=dbb\n' };
    expect(await edited(step, files)).toEqual({ '/s/web.env': '# DB_HOST=dbb\nDB_HOST=db\nNAME=dbb\n' });
  });

  it('is corrected only in the setting that overrides the others', async () => {
    const text = stack('env_file: web.env|environment: [DB_HOST=dbb]');
    const override = stack('environment: {DB_HOST: dbb}');
    expect(await edited(step, { 'a.yml': text, 'b.yml': override, '/s/web.env': 'DB_HOST=dbb' })).toEqual({
      'b.yml': override.replace('dbb', 'db'),
    });
  });

  it('is corrected at an anchor that has no other user', async () => {
    const text = `x-host: &host dbb\n${stack('environment: {DB_HOST: *host}')}`;
    expect(await editedStack(step, text)).toBe(text.replace('dbb', 'db'));
  });

  it.each([
    ['an alias of the value', 'x-host: &host dbb\n', '{DB_HOST: *host, NAME: *host}', '{DB_HOST: db, NAME: *host}'],
    ['the anchor itself', '', '{DB_HOST: &host dbb, NAME: *host}', '{DB_HOST: &host db, NAME: dbb}'],
  ])('is corrected only in its own variable, if that is %s', async (_, top, before, after) => {
    const text = (variables: string) => top + stack(`environment: ${variables}`);
    expect(await editedStack(step, text(before))).toBe(text(after));
  });

  it('is corrected only in its own service, if another has the same variables', async () => {
    const text = (own: string) => `x-env: &env {DB_HOST: dbb, A: b}\n${stack(own, '  job: {environment: *env}')}`;
    expect(await editedStack(step, text('environment: *env'))).toBe(text('environment:|  <<: *env|  DB_HOST: db'));
  });

  it("stays if the shell's variable holds it", async () => {
    expect(await editedStack(step, stack('environment: [DB_HOST=$HOST]'))).toBeUndefined();
  });

  it('is corrected in a command on one line', async () => {
    const text = stack('command: wait-for dbb');
    expect(await editedStack({ ...step, place: inCommand }, text)).toBe(stack('command: wait-for db'));
  });

  it('is corrected in a label, and not in a variable of that name', async () => {
    const labelled = (host: string) => stack(`environment: [to=dbb]|deploy: {labels: [to=${host}]}`);
    expect(await editedStack({ ...step, place: inLabel('to') }, labelled('dbb'))).toBe(labelled('db'));
  });
});

describe('a port in a mounted file', () => {
  const place = inFile('/etc/app.conf', 2);
  const step = { kind: 'port', service, place, host: 'api', from: '81', to: '80' } as const;

  it('is corrected only on the lines that name the host', async () => {
    const files = {
      's.yml': stack('volumes: [./app.conf:/etc/app.conf]'),
      '/s/app.conf': 'listen 81\nserver api 81\n',
    };
    expect(await edited(step, files)).toEqual({ '/s/app.conf': 'listen 81\nserver api 80\n' });
  });

  it('stays if the project lacks the file', async () => {
    const text = stack(
      'command: api:81|configs: [{source: c, target: /etc/app.conf}]',
      'configs: {c: {external: true}}',
    );
    expect(await edited(step, { 's.yml': text })).toEqual({});
  });
});

it('a host in a mounted file is corrected in each address, but in no path and no name of a site', async () => {
  const step = { kind: 'name', service, place: inFile('/etc/app.conf', 1), from: 'order', to: 'orders' } as const;
  const files = { 's.yml': stack('volumes: [./app.conf:/etc/app.conf]') };

  for (const addresses of [
    'server HOST;\nserver HOST check /order;',
    'server order HOST:80;\npass http://HOST/order;',
  ]) {
    const text = (host: string) => `${addresses.replaceAll('HOST', host)}\nserver_name order;\nlocation /order/ {}\n`;
    expect(await edited(step, { ...files, '/s/app.conf': text('order') })).toEqual({ '/s/app.conf': text('orders') });
  }
});

it.each(['- KEY=VALUE', 'KEY: VALUE'])(
  'a copied router and its service are renamed in labels like "%s"',
  async (form) => {
    const labelled = (name: string) => {
      const labels = [
        [`routers.${name}.service`, name],
        [`services.${name}.loadbalancer.server.port`, '80'],
        ['middlewares.old.compress', 'old'],
      ];
      const lines = labels.map(([key, value = '']) =>
        form.replace('KEY', `traefik.http.${key}`).replace('VALUE', value),
      );
      return stack(['deploy:|  labels:', ...lines].join(' # why|    '));
    };

    expect(await editedStack({ kind: 'rename-router', service, from: 'old', to: 'web' }, labelled('old'))).toBe(
      labelled('web'),
    );
  },
);

it('a published port is corrected in its target, wherever that key is', async () => {
  const step = { kind: 'port', service, place: { kind: 'ports' }, from: '81', to: '80' } as const;
  const withTarget = (port: number) => stack(`ports: [{target: ${port}, published: 81}]`);
  expect(await editedStack(step, withTarget(81))).toBe(withTarget(80));
});

describe('a new label', () => {
  const step = { kind: 'add-label', service, name: 'port', value: '80' } as const;
  const anchors = 'x-a: &labels [team=a]\nx-b: &usual {replicas: 2}\n';

  it.each([
    ['no deploy', 'image: a', 'image: a|deploy:|  labels:|    - port=80'],
    ['an empty deploy', 'deploy: {}', 'deploy: {labels: [port=80]}'],
    ['an empty list', 'deploy: {labels: []}', 'deploy: {labels: [port=80]}'],
    ['a flow list', 'deploy: {labels: [team=a]}', 'deploy: {labels: [team=a, port=80]}'],
    ['a flow map', 'deploy: {labels: {team: a}}', 'deploy: {labels: {team: a, port: "80"}}'],
    ['an alias', 'deploy:|  labels: *labels', 'deploy:|  labels: [team=a, port=80]'],
    [
      'a list with a gap',
      'deploy:|  labels:|  - a=1|# off|  - b=2',
      'deploy:|  labels:|  - a=1|# off|  - b=2|  - port=80',
    ],
  ])('follows the layout of a service with %s', async (_, before, after) => {
    expect(await editedStack(step, anchors + stack(before))).toBe(anchors + stack(after));
  });

  it('is merged with an alias of deploy in a service on one line', async () => {
    expect(await editedStack(step, `${anchors}services:\n  web: {deploy: *usual}\n`)).toBe(
      `${anchors}services:\n  web: {deploy: {<<: *usual, labels: [port=80]}}\n`,
    );
  });
});

describe('moved labels', () => {
  const step = { kind: 'move-labels', service } as const;
  const anchors = 'x-a: &labels [team=a, traefik.a=1]\n';

  it.each([
    [
      'leave the comment behind their key',
      'labels: # routes|  - traefik.a=1|deploy:|  labels:|    - team=a',
      '# routes|deploy:|  labels:|    - team=a|    - traefik.a=1',
    ],
    [
      "don't replace a label that deploy has",
      'labels:|  - traefik.a=1|  - traefik.b=1|deploy:|  labels:|    - traefik.a=2',
      'deploy:|  labels:|    - traefik.a=2|    - traefik.b=1',
    ],
    [
      'keep their quotes',
      "labels:|  - team=a|  - 'traefik.a=1'|image: a",
      "labels:|  - team=a|image: a|deploy:|  labels:|    - 'traefik.a=1'",
    ],
    [
      'leave an anchor alone',
      'labels: *labels|image: a',
      'labels: [team=a]|image: a|deploy:|  labels:|    - traefik.a=1',
    ],
  ])('%s', async (_, before, after) => {
    expect(await editedStack(step, anchors + stack(before))).toBe(anchors + stack(after));
  });
});
