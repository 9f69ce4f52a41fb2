// Plans copies of the example repository.
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { initProject } from '../init';
import { plan } from '../plan';
import { catchOutput } from '../testing/testbed';

let top: string;
const at = (name = '') => path.join(top, 'repository', name);
const write = (name: string, text: string) => fs.writeFileSync(at(name), text);
const edit = (name: string, from: string, to: string) =>
  write(name, fs.readFileSync(at(name), 'utf8').replace(from, to));

beforeEach(() => {
  top = folderWith({});
  fs.cpSync(path.resolve(import.meta.dirname, '../../../examples/repository'), at(), { recursive: true });
});
afterEach(() => {
  vi.restoreAllMocks();
});

async function run(command: (args: string[]) => Promise<number>, ...args: string[]) {
  const out: string[] = [];
  const err: string[] = [];
  catchOutput(
    (text) => void out.push(text),
    (text) => void err.push(text),
  );
  return { status: await command(args), out: out.join(''), err: err.join('') };
}

interface StackReport {
  readonly stack: string;
  readonly verdict: string;
  readonly connections: readonly { kind: string; service: string; result: string; url?: string }[];
}

async function planJson(...args: string[]) {
  const { status, out } = await run(plan, '--format', 'json', '--fail-on', 'harm', ...args);
  const report = JSON.parse(out);
  const stacks: StackReport[] = report.stacks ?? [report];
  const routes = stacks.flatMap(({ connections }) => connections).filter(({ kind }) => kind === 'route');
  return {
    status,
    report,
    verdicts: stacks.map(({ stack, verdict }) => `${stack} ${verdict}`),
    routes: routes.map(({ service, result }) => `${service} ${result}`),
  };
}

it('deploys the proxy first, and tries the routes of all stacks', async () => {
  expect(await planJson(at())).toMatchObject({
    status: 0,
    verdicts: ['proxy works', 'blog works', 'shop works', 'wiki works'],
    routes: ['blog_site works', 'shop_web works', 'wiki_pages works'],
  });
});

it('starts with a line for each stack, and has details only for those in trouble', async () => {
  edit('blog/stack.yml', '[edge]', '[default]');
  edit('wiki/stack.yml', 'image:', 'imag:');
  const { status, out } = await run(plan, at());

  expect(status).toBe(1);
  expect(out).toMatch(
    /^Plan for 4 stacks: 1 would fail, and 1 more needs attention\n {2}On an invented.*\n( {2}\w+ .*\n){4}\n/,
  );
  expect(out.match(/(?<=^✗ \S*)\w+.stack\.yml:\d+/gm)?.map(path.dirname)).toEqual(['wiki', 'blog']);
  expect(out).toMatch(/blog_site.*\s+\[harm: broken-connection:blog_site\]\n +fix: .*edge/);
});

it('gives one stack its name, its override and its neighbours', async () => {
  edit('swarmscope.yml', 'shop:', 'store:');
  const { report, routes } = await planJson(at('shop/stack.yml'));
  expect(routes).toEqual(['store_web works']);
  expect(report.services.reduce((sum: number, { running }: { running: number }) => sum + running, 0)).toBe(4);

  fs.rmSync(at('swarmscope.yml'));
  expect((await planJson(at('shop/stack.yml'))).report.assumed[0]).toContain('an ordinary Traefik 3');
});

it('takes the running stacks as neighbours, and names those without a file', async () => {
  write(
    'cluster.yml',
    'nodes: [{name: one, role: manager}]\nnetworks: [edge]\nservices: [{name: old_web, stack: old}]\n',
  );
  fs.appendFileSync(at('swarmscope.yml'), 'cluster: cluster.yml\n');
  const { report, routes } = await planJson(at('blog'));

  expect(report.runningWithoutFile).toEqual(['old']);
  expect(routes).toEqual(['blog_site not checked']);
});

it("lets --variables override the project's variables", async () => {
  edit('blog/stack.yml', 'nginx:1.27', '$BLOG_IMAGE');
  write('common.env', 'BLOG_IMAGE=Not Valid\n');
  write('good.env', 'BLOG_IMAGE=nginx\n');

  expect((await planJson(at('blog'))).status).toBe(1);
  expect((await planJson(at('blog'), '--variables', at('good.env'))).status).toBe(0);
});

it('invents no clash between stacks, and reports a real one', async () => {
  for (const stack of ['blog', 'wiki']) {
    edit(`${stack}/stack.yml`, `${stack}.rule=Host(\`${stack}.\${DOMAIN}`, '$ROUTER.rule=Host(`$SITE_HOST');
    edit(
      `${stack}/stack.yml`,
      '    deploy:',
      '    ports: ["$SITE_PORT:80"]\n    volumes: ["$SITE_DATA/db:/data"]\n    deploy:',
    );
  }
  expect(await planJson(at())).toMatchObject({
    status: 0,
    routes: ['blog_site works', 'shop_web works', 'wiki_pages works'],
    report: { assumed: expect.arrayContaining(['export SITE_DATA=/srv/site-data-wiki']) },
  });

  write('common.env', 'SITE_PORT=8080\n');
  expect((await planJson(at())).verdicts).toContain('wiki fails');
});

it('invents values for labels that fit the proxy', async () => {
  const router = '\n        - traefik.http.routers.blog';
  edit('blog/stack.yml', 'enable=true', `enable=$IS_ON${router}.entrypoints=$DOOR${router}.middlewares=$GUARDS`);
  edit('blog/stack.yml', 'external: true', 'external: true\n    name: $SHARED');
  expect((await planJson(at('blog'))).routes).toEqual(['blog_site works']);

  write('common.env', 'DOMAIN=test\nDOOR=nowhere\n');
  expect((await planJson(at('blog'))).routes).toEqual(['blog_site fails']);
});

it.each(['/srv/nas/traefik.yml:/traefik.yml', '/srv/nas/traefik:/etc/traefik'])(
  "takes the repository's settings of Traefik for %s",
  async (mount) => {
    const stack = fs.readFileSync(at('proxy/stack.yml'), 'utf8').replace(/^ *(?:command:|- --).*\n/gm, '');
    write('proxy/stack.yml', stack.replace('volumes: [', `volumes: ["${mount}", `));
    write('proxy/traefik.yml', 'entryPoints: {web: {address: ":80"}}\nproviders: {swarm: {network: edge}}\n');

    const { routes, report } = await planJson(at());
    expect(routes).toContain('blog_site works');
    expect(report.assumed[0]).toContain('on the nodes is a copy of');
  },
);

it('--assume drops Traefik’s empty flags and puts it on a manager, unless its constraints name a role', async () => {
  edit('proxy/stack.yml', 'node.role==manager', 'node.role==worker');
  expect((await planJson(at('blog'), '--assume')).routes).toEqual(['blog_site fails']);

  edit('proxy/stack.yml', 'node.role==worker', 'node.hostname!=swarm-1');
  edit('proxy/stack.yml', 'command:', `command:\n      - --api=true\n      - \${MORE_FLAGS:-}`);
  expect((await planJson(at('blog'), '--assume')).routes).toEqual(['blog_site works']);
});

it('--assume tries the routes of a custom build of Traefik, but is never sure of them', async () => {
  const route = async () => {
    const { report } = await planJson(at('blog'), '--assume');
    return report.stacks[0].connections.find(({ kind }: { kind: string }) => kind === 'route');
  };
  edit('proxy/stack.yml', 'image: traefik', 'image: acme/traefik-plus');
  expect(await route()).toMatchObject({ result: 'works', isPartial: true });

  edit('proxy/stack.yml', 'node.role==manager', 'node.role==worker');
  expect(await route()).toMatchObject({ result: 'not checked', cause: expect.stringContaining('proxy_') });
});

it('blames a removed setting in Traefik’s file, and not the stand-in for a secret', async () => {
  const stack = fs.readFileSync(at('proxy/stack.yml'), 'utf8');
  const secret = 'secrets: [key]\n    environment: [KEY_FILE=/run/secrets/key]\n    ';
  write('proxy/stack.yml', `${stack}\nsecrets: {key: {external: true}}\n`);
  edit('proxy/stack.yml', 'volumes: [', `${secret}volumes: ["./traefik.yml:/traefik.yml", `);
  write('proxy/traefik.yml', 'providers: {docker: {swarmMode: true}}\n');

  const { status, out } = await run(plan, at('proxy'));
  expect(status).toBe(1);
  expect(out).toContain('has been removed in v3');
});

it('gives the variables inside a rule examples that Traefik accepts', async () => {
  const stack = fs.readFileSync(at('blog/stack.yml'), 'utf8');
  write('blog/stack.yml', stack.replace(/Host\(.*\)/, 'Host($$NAMES) && PathPrefix(`$$BASE`)'));
  const { routes, report } = await planJson(at('blog'));

  expect(routes).toEqual(['blog_site works']);
  expect(report.assumed).toContain("export NAMES='`blog-names.example.com`'");
});

it("keeps the user's text literal in Markdown", async () => {
  edit('blog/stack.yml', 'image:', '<img src=x>:');
  const { out } = await run(plan, '--format', 'markdown', at('blog'));

  expect(out).toContain('img src=x');
  expect(out.replace(/```.*```|`[^`]*`/gs, '')).not.toContain('<img');
});

it('fails for a folder without stacks, also with a loop of links', async () => {
  fs.mkdirSync(at('empty'));
  fs.symlinkSync(at(), at('empty/loop'), 'junction');
  expect(await run(plan, at('empty'))).toMatchObject({ status: 2, err: expect.stringContaining('found no stack') });
});

it('refuses a file that a link takes out of the repository', async () => {
  fs.writeFileSync(path.join(top, 'private.env'), '');
  fs.symlinkSync(top, at('up'), 'junction');
  edit('swarmscope.yml', 'common.env', 'up/private.env');
  expect(await run(plan, at())).toMatchObject({ status: 2, err: expect.stringMatching(/:6:.*outside the repository/) });
});

it('init writes what it finds, and never overwrites', async () => {
  const text = () => fs.readFileSync(at('swarmscope.yml'), 'utf8');
  const before = text();
  expect((await run(initProject, at())).status).toBe(1);
  expect(text()).toBe(before);

  fs.rmSync(at('swarmscope.yml'));
  expect((await run(initProject, at())).status).toBe(0);
  expect(text()).toContain('  shop:\n    files: [shop/stack.yml, shop/prod.yml]');
});
