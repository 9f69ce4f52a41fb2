import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Edits } from '../client/node/git/testing/repository';
import { plan } from './plan';
import { makeChange } from './testing/change';

const shop = `services:
  api:
    image: acme/api:1
    environment: {DB_URL: "postgres://db:5432/shop", LEVEL: info}
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: example, TZ: UTC}
    volumes: ["rows:/var/lib/postgresql/data"]
volumes: {rows: {}}
`;
const web = (more = '', name = 'web') => `services:\n  ${name}:\n    image: nginx:1.27\n    ${more}\n`;
const one = (text: string, others: Edits = {}): Edits => ({ 'stack.yml': text, ...others });
const edited = (from: string, to: string) => shop.replaceAll(from, to);

const crashing = (level: string) => web(`command: [sh, -c, "exit 3"]\n    environment: {LEVEL: ${level}}`);
const conf = (port: number) => `server { listen 80; location / { proxy_pass http://app:${port}; } }\n`;
const app = '  app: {image: "nginx:1.27"}\n';
const mounting = web('volumes: ["./site.conf:/etc/nginx/conf.d/default.conf:ro"]') + app;
const building = `services:\n  web: {image: "acme/web:1", build: .}\n${app}`;
const Dockerfile = 'FROM nginx:1.27\nCOPY site.conf /etc/nginx/conf.d/default.conf\n';
const configured = `${web('configs: [site]')}configs: {site: {file: site.conf}}\n`;
const fromFile = shop.replace(/environment: .DB_URL.*/, 'env_file: api.env');
const namedVolume = edited('{rows: {}}', '{rows: {name: $VOLUME}}');
const project = (name: string) => `stacks:\n  ${name}: stack.yml\n`;

describe('plan --base', () => {
  it('gives an unchanged project two lines', async () => {
    const { plan } = makeChange(
      { 'a/stack.yml': shop, 'b/stack.yml': web('mem_limit: 64m') },
      { 'a/stack.yml': `# New\n${shop}` },
    );
    const { status, out } = await plan();

    expect(out).toMatch(
      /^Plan for 2 stacks: nothing changes, and 1 older problem remains\n {2}Compared with HEAD \(\w{7}\).*\n$/,
    );
    expect(status).toBe(0);
  });

  it.each<[string, Edits, Edits, RegExp]>([
    [
      'a renamed volume',
      one(shop),
      one(edited('rows', 'tables')),
      /data stays behind\n.*shop_rows.*data-left-behind:shop_db/s,
    ],
    ['a wrong host', one(shop), one(edited('//db', '//store')), /✗ stack.yml:4 .*store/],
    ['another crash', one(crashing('a')), one(crashing('a').replace('exit 3', 'exit 4')), /exits with 4/],
    ['a new crash', one(web()), one(crashing('a')), /the deployment would fail/],
    [
      'a new stack that crashes',
      one(shop),
      { 'b/stack.yml': crashing('a') },
      /1 of 2 stacks: the deployment would fail/,
    ],
    ['an edited config', one(configured, { 'site.conf': 'a' }), { 'site.conf': 'b' }, /would be refused/],
    ['an edited mounted file', one(mounting, { 'site.conf': conf(80) }), { 'site.conf': conf(81) }, /app:81/],
    ['an edited build', one(building, { Dockerfile, 'site.conf': conf(80) }), { 'site.conf': conf(81) }, /app:81/],
    [
      'an edited env file',
      one(fromFile, { 'api.env': 'URL=postgres://db:5432' }),
      { 'api.env': 'URL=postgres://db:5433' },
      /db:5433/,
    ],
    [
      'an edited file of variables',
      one(namedVolume, { 'swarmscope.yml': `variables: v.env\n${project('shop')}`, 'v.env': 'VOLUME=first' }),
      { 'v.env': 'VOLUME=second' },
      /first.*data-left-behind/s,
    ],
    [
      'a moved file with a renamed volume',
      { 'old/stack.yml': shop },
      { old: null, 'new/stack.yml': edited('rows', 'tables') },
      /new\/stack.yml.*old_rows/,
    ],
    [
      'lost data of a service that fails on both sides',
      one(edited('POSTGRES_PASSWORD', 'OTHER')),
      one(edited('POSTGRES_PASSWORD', 'OTHER').replaceAll('rows', 'tables')),
      /harm: data-left-behind:shop_db/,
    ],
    ['another refused key', one(web('mem_limit: 64m')), one(web('cpu_shares: 5')), /cpu_shares/],
    [
      'a typo that hides a stack from the search',
      { 'web.yml': web('deploy: {mode: global}') },
      { 'web.yml': web('deploy: {mode: global}').replace('services', 'service') },
      /would be refused/,
    ],
    [
      'a port of an unchanged stack',
      { 'swarmscope.yml': 'stacks: {a: a.yml, b: b.yml}', 'a.yml': web(), 'b.yml': web('ports: ["80:80"]') },
      { 'a.yml': web('ports: ["80:80"]') },
      /refuse the stack a\b/,
    ],
  ])('stops %s', async (_, before, after, words) => {
    const { status, out, err } = await makeChange(before, after).plan();
    expect(`${out}${err}status ${status}`).toMatch(words);
    expect(status, out).toBe(1);
  });

  it.each<[string, Edits, Edits, RegExp]>([
    [
      'a harmless edit',
      one(shop),
      one(edited('info', 'debug')),
      /the change would work.*1 service changes: shop_api\./s,
    ],
    [
      'an update of a database that could always move',
      one(shop),
      one(edited('UTC', 'CET')),
      /would work.*shop_db: variable TZ[^\n]*\n$/s,
    ],
    ['an old crash', one(crashing('a')), one(`# Moved\n${crashing('b')}`), /would work.*1 older problem remains/s],
    ['a repaired crash', one(crashing('a')), one(web()), /1 problem is fixed\..*Fixed:\n.*shop_web/s],
    ['a repaired port', one(edited('5432', '5433')), one(shop), /1 problem is fixed\..*Fixed:\n.*5433/s],
    [
      'an old wrong port',
      one(edited('5432', '5433')),
      one(edited('5432', '5433').replace('info', 'debug')),
      /shop_api\. 1 older problem remains/,
    ],
    ['a repaired refusal', one(web('mem_limit: 64m')), one(web()), /1 problem is fixed\..*mem_limit/s],
    [
      'an edited config with a version in its name',
      one(configured.replace('file:', 'name: site-$VERSION, file:'), { 'site.conf': 'a' }),
      { 'site.conf': 'b' },
      /1 service changes: shop_web/,
    ],
    ['a moved file', { 'old/stack.yml': shop }, { old: null, 'new/stack.yml': shop }, /nothing changes/],
    ['a removed stack', one(shop), { 'stack.yml': null }, /1 stack is removed.*The stack shop is no longer/s],
    [
      'a stack with another name',
      one(web(), { 'swarmscope.yml': project('old') }),
      { 'swarmscope.yml': project('new') },
      /new_web.*The stack old is no longer/s,
    ],
    [
      'another example value',
      one(namedVolume, { '.env.example': 'VOLUME=first' }),
      { '.env.example': 'VOLUME=second' },
      /nothing changes/,
    ],
    [
      'an ignored file',
      one(namedVolume, { '.gitignore': '.env' }),
      { '.env': 'VOLUME=own' },
      /can’t show edits of \.env/,
    ],
    [
      'a new external secret',
      one(web()),
      one(`${web('secrets: [key]')}secrets: {key: {external: true}}`),
      /Before you deploy:\n {2}docker secret create key FILE\n\nWhat changes/,
    ],
    [
      'a harmless mounted file',
      one(mounting, { 'site.conf': conf(80) }),
      { 'site.conf': `${conf(80)}# End\n` },
      /1 service changes: shop_web/,
    ],
  ])('passes %s', async (_, before, after, words) => {
    const { status, out, err } = await makeChange(before, after).plan();
    expect(out + err).toMatch(words);
    expect(status, out).toBe(0);
  });

  it('presumes that a service runs if only unseen files stop it in the copy', async () => {
    const needy = `${shop.replace('volumes: {rows: {}}\n', '')}  job:
    image: alpine:3
    command: [sh, -c, "test -f /keys/main && sleep 9999"]
    volumes: ["/srv/keys:/keys"]
    deploy: {restart_policy: {max_attempts: 3}}
volumes: {rows: {}}`;
    const { status, out } = await makeChange(one(needy), one(needy.replace('info', 'debug'))).plan();

    expect([status, out.includes('shop_job')], out).toEqual([0, false]);
  });

  it('judges a named file on a described swarm, whose nodes are no guess', async () => {
    const nodes = 'nodes: [{name: a, role: manager}, {name: b}]';
    const { plan } = makeChange(one(shop, { 'nodes.yml': nodes }), one(edited('UTC', 'CET')));
    const { status, out, err } = await plan(
      '--cluster',
      'nodes.yml',
      '--stack',
      'live',
      '--format',
      'json',
      'stack.yml',
    );

    expect(status, err).toBe(1);
    expect(JSON.parse(out)).toMatchObject({
      base: { name: 'HEAD', stackCount: 1, olderCount: 0, removed: [] },
      stacks: [{ leftData: [{ service: 'live_db', level: 'harm' }] }],
    });
  });

  it('shows neither a credential nor an outside file of the base', async () => {
    const before = web('env_file: app.env\n    environment: {DB_PASSWORD: plum-kettle-42}');
    const { at, commit, write, plan } = makeChange(one(before, { '../private': 'COLOUR=turquoise' }));
    fs.symlinkSync('../private', at('app.env'));
    commit();
    write(one(web(), { 'app.env': null }));

    for (const format of ['markdown', 'json'])
      expect((await plan('--format', format)).out).not.toMatch(/plum|turquoise/);
    expect((await plan('--verbose', '--show-values')).out).toMatch(/turquoise.*plum/s);
  });

  it('refuses an unknown revision and a running swarm', async () => {
    const change = makeChange(one(shop));

    expect(await change.run(plan, ['--base', 'gone'])).toMatchObject({
      status: 2,
      err: expect.stringContaining('"gone"'),
    });
    for (const command of [change.plan, change.check])
      await expect(command('--host', `unix://${change.at('none')}`)).rejects.toThrow('leave out --base');
  });
});

describe('check --base', () => {
  const old = web('mem_limit: 64m');

  it.each(['text', 'json', 'sarif'])('reports only the new problems as %s', async (format) => {
    const { check, write } = makeChange({ 'a/stack.yml': old, 'b/stack.yml': web() }, { 'a/stack.yml': `\n\n${old}` });
    expect((await check('--format', format)).status).toBe(0);

    write({ 'b/stack.yml': old });
    const { status, out, err } = await check('--format', format);
    expect([status, out.includes('b/stack.yml'), out.includes('a/stack.yml')]).toEqual([1, true, false]);
    expect(out + err).toContain('1 older problem remains.');
  });

  it('takes a problem for old if a syntax error has only hidden it', async () => {
    const { check, write } = makeChange(one(`${old}  [`), one(old));
    expect((await check()).status).toBe(0);

    write(one(web('cpu_shares: 5')));
    expect((await check()).status).toBe(1);
  });
});

describe.each(['plan', 'check'] as const)('%s in a pull request', (command) => {
  it('marks the line of a new problem', async () => {
    const change = makeChange({ 'a,%/stack.yml': web() }, { 'a,%/stack.yml': web('mem_limit: 64m') });

    expect((await change[command]('--annotate')).err).toMatch(
      /^::error file=a%2C%25\/stack.yml,line=4,title=failure%3A [\w-]+::.*mem_limit/m,
    );
    expect((await change[command]()).err).not.toContain('::');
  });

  it('skips the other files of a pattern that has found a stack', async () => {
    const change = makeChange(
      {},
      { 'a.yml': web(), 'b.yml': 'scrape_configs: []', 'c.yml': web().replace('services', 'service') },
    );
    const statusOf = async (...files: string[]) =>
      (await change[command]('--matches', files.join('\n'), ...files)).status;

    expect([await statusOf('a.yml', 'b.yml'), await statusOf('b.yml'), await statusOf('a.yml', 'c.yml')]).toEqual([
      0, 1, 1,
    ]);
  });
});

it('shows a note that the edit brings in, and none that the base has too', async () => {
  const stack = (condition: string, tag: number) => ({
    'stack.yml': `services: {cache: {image: "redis:${tag}", deploy: {restart_policy: {condition: ${condition}}}}}`,
  });
  for (const earlier of ['any', 'on-failure']) {
    const change = makeChange(stack(earlier, 6));
    change.write(stack('on-failure', 7));
    const { status, out } = await change.run(plan, ['--base', 'HEAD']);
    expect([status, out.includes('[restart-gives-up]')], out).toEqual([0, earlier === 'any']);
  }
});

it.each([
  [18, 0],
  [17, 1],
])('a moved mount of postgres:%i is harm only if the server could use the old one', async (version, wanted) => {
  const stack = (folder: string) => ({
    'stack.yml': `services: {db: {image: "postgres:${version}", environment: {POSTGRES_PASSWORD: x}, volumes: ["rows:${folder}"]}}\nvolumes: {rows: }`,
  });
  const change = makeChange(stack('/var/lib/postgresql/data'));
  change.write(stack('/var/lib/postgresql'));
  const { status, out } = await change.run(plan, ['--base', 'HEAD', '--fail-on', 'harm']);
  expect(status, out).toBe(wanted);
});

it('a report shows the paths of the checkout from the repository, unless a file spells them out', async () => {
  const change = makeChange(one(web()), one(web('volumes: ["./site:/srv:ro"]')));
  const { out } = await change.plan();
  expect(out).toContain('volumes ./site:/srv:ro');
  expect(out).not.toContain(change.root);

  change.write(one(web(`volumes: ["${change.root}/site:/srv:ro"]`)));
  expect((await change.plan()).out).toContain(`Put ${change.root}/site on`);
});

it.each([
  ['an example value', '$TYPE', 0],
  ['a stated value', 'ssd', 1],
])('a constraint that gets %s decides whether data moves', async (_, value, status) => {
  const db = (type: string) =>
    one(`services:
  db: {image: "redis:7", volumes: ["rows:/data"], deploy: {placement: {constraints: ["node.labels.disk == ${type}"]}}}
volumes: {rows: {}}
`);
  const result = await makeChange(db('hdd'), db(value)).plan();
  expect([result.status, result.out.includes('data-left-behind')], result.out).toEqual([status, true]);
});

it('an edit of a file that can’t be parsed on either side isn’t taken for no change', async () => {
  const broken = (size: string) => one(`services:\n  web: {image: nginx, deploy: {resources: *${size}}, x: *a}\n`);
  const { status, out } = await makeChange(broken('small'), broken('large')).plan();

  expect([status === 0, out.includes('nothing changes')], out).toEqual([false, false]);
});

it('a problem isn’t fixed while Docker refuses the stack for it', async () => {
  const site = (rule: string) =>
    one(web(`hostname: "{{.Task.Slot}"\n    deploy: {labels: ["traefik.http.routers.a.rule=${rule}(\`a.test\`)"]}`));
  const { out } = await makeChange(site('Host'), site('Hots')).plan();

  expect(out).toContain('Docker refuses the stack shop before and after');
  expect(out).not.toMatch(/Fixed|would start/);
});
