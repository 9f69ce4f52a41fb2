// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { stringify } from 'yaml';
import { check } from './check';
import { plan } from './plan';
import { makeChange } from './testing/change';

const database = (volume: string, tag = '17.4') =>
  stringify({
    services: {
      db: {
        image: `postgres:${tag}`,
        environment: { POSTGRES_PASSWORD: 'example' },
        volumes: [`${volume}:/var/lib/postgresql/data`],
        deploy: { placement: { constraints: ['node.labels.db==true'] } },
      },
    },
    volumes: { [volume]: {} },
  });

const asks = [[], ['shop/stack.yml'], ['--stack', 'shop'], ['--base', 'HEAD']].map((args) => [args] as const);

describe('harm stops by default', () => {
  it.each(asks)('a renamed volume stops plan %j, and only --fail-on failure lets it pass', async (args) => {
    const { run } = makeChange({ 'shop/stack.yml': database('rows') }, { 'shop/stack.yml': database('tables') });

    const { status, out } = await run(plan, args);
    expect(status).toBe(1);
    expect(out).toMatch(/shop\/stack.yml:7 .*stays behind in the volume shop_rows/s);
    expect(out).not.toContain('would work');

    expect((await run(plan, [...args, '--fail-on', 'failure'])).status).toBe(0);
    expect((await run(plan, [...args, '--accept', 'data-left-behind:db'])).status).toBe(0);
  });

  it.each(asks)('a minor upgrade passes plan %j', async (args) => {
    const { run } = makeChange({ 'shop/stack.yml': database('rows') }, { 'shop/stack.yml': database('rows', '17.5') });
    expect((await run(plan, args)).status).toBe(0);
  });

  it('a plain plan names the commit only if a stack has an uncommitted edit', async () => {
    const { run, write } = makeChange({ 'shop/stack.yml': database('rows') }, { 'notes.txt': 'new' });
    expect((await run(plan, [])).out).not.toContain('HEAD');

    write({ 'shop/stack.yml': database('rows', '17.5') });
    expect((await run(plan, [])).out).toContain('also tried on a swarm that runs HEAD');
  });

  it('a plain plan doesn’t pass the edits that Git can’t show', async () => {
    const { run } = makeChange({ 'shop/stack.yml': database('rows') }, { 'shop/stack.yml': database('tables') });
    vi.stubEnv('PATH', '/no/programs');
    onTestFinished(() => void vi.unstubAllEnvs());

    const { status, out } = await run(plan, ['shop/stack.yml']);
    expect([status, out]).toEqual([2, expect.stringMatching(/edits weren’t checked.*with HEAD.*needs git/s)]);
    expect((await run(plan, [])).status).toBe(2);
    expect((await run(plan, ['shop/stack.yml', '--accept', 'unchecked-change'])).status).toBe(0);
  });

  it('a plain plan doesn’t pass an edit whose earlier version Git lacks', async () => {
    const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${'a'.repeat(64)}\nsize 4\n`;
    const stack = 'services: {web: {image: acme/web:1, configs: [site]}}\nconfigs: {site: {file: site.txt}}';
    const before = { '.gitattributes': 'site.txt filter=lfs\n', 'stack.yml': stack, 'site.txt': pointer };
    const { run, git } = makeChange(before, { 'site.txt': 'two' });
    git('config', 'filter.lfs.smudge', 'git-lfs smudge');

    const { status, out } = await run(plan, ['stack.yml']);
    expect([status, out]).toEqual([2, expect.stringContaining('site.txt wasn’t checked: Git LFS lacks')]);
  });

  it('a comparison says that nothing changes only if Git tracks all inputs', async () => {
    const before = {
      '.gitignore': 'own.env',
      'stack.yml': 'services: {web: {image: nginx, env_file: own.env, deploy: {}}}',
    };
    const { plan: compare, write, git } = makeChange(before, { 'own.env': 'MODE=fast' });
    expect((await compare('stack.yml')).out).toMatch(/^[^\n]*but Git can’t show edits of\s+own.env/);

    write({ '.gitignore': '' });
    git('add', '--all');
    git('commit', '--message', 'Track it');
    expect((await compare('stack.yml')).out).toContain('nothing changes');
  });

  it('a plain plan doubts an edit whose earlier version can’t be tried', async () => {
    const template = `{% if big %}\n${database('rows')}{% endif %}\n`;
    const { run } = makeChange({ 'shop/stack.yml': template }, { 'shop/stack.yml': database('tables') });

    const { status, out } = await run(plan, ['shop/stack.yml']);
    expect([status, out]).toEqual([0, expect.stringContaining('The edit of shop/stack.yml wasn’t compared with HEAD')]);
  });

  it('a plain plan is refused for a config that changes under its name', async () => {
    const stack = 'services: {web: {image: acme/web:1, configs: [site]}}\nconfigs: {site: {file: site.txt}}';
    const { run } = makeChange({ 'stack.yml': stack, 'site.txt': 'one' }, { 'site.txt': 'two' });

    const { status, out } = await run(plan, []);
    expect(status).toBe(1);
    expect(out).toContain('[failure: fixed-contents]');
    expect(out).not.toMatch(/would (work|start)/);
  });

  it('a plain plan reports a problem once, also if the commit has it too', async () => {
    const stack = (tag: number) =>
      `services: {web: {image: acme/web:${tag}, environment: [CACHE_URL=redis://cache], networks: [front]}, cache: {image: redis:7}}\nnetworks: {front: {}}`;
    const { run, write } = makeChange({ 'stack.yml': stack(1) }, { 'stack.yml': stack(2) });
    const marks = async () => {
      const { status, out } = await run(plan, []);
      return [status, out.match(/^✗/gm)?.length];
    };

    expect(await marks()).toEqual([1, 1]);
    write({ 'stack.yml': stack(1) });
    expect(await marks()).toEqual([1, 1]);
  });
});

describe('a missing file', () => {
  const stacks = {
    env_file: (file: string) => `services: {api: {image: acme/api:4, env_file: ["${file}"]}}`,
    secret: (file: string) => `services: {api: {image: acme/api:4, secrets: [key]}}\nsecrets: {key: {file: "${file}"}}`,
  };
  const statuses = async (stack: string) => {
    const { run } = makeChange({ 'stack.yml': 'services: {api: {image: acme/api:4}}' }, { 'stack.yml': stack });
    const found = [];
    for (const command of [check, plan])
      for (const args of [[], ['stack.yml'], ['--base', 'HEAD']]) found.push((await run(command, args)).status);
    return found;
  };

  for (const [kind, stack] of Object.entries(stacks)) {
    it.each(['/srv/acme-shop/settings', '../acme-settings'])(
      `passes as the ${kind} %s outside the repository`,
      async (file) => expect(await statuses(stack(file))).toEqual([0, 0, 0, 0, 0, 0]),
    );
    it(`stops as a ${kind} that the repository should have`, async () =>
      expect(await statuses(stack('settings/forgotten'))).toEqual([1, 1, 1, 1, 1, 1]));
  }
});

describe('a swarm of unknown version', () => {
  const site = (traefik: string, network = 'default') =>
    stringify({
      services: {
        proxy: {
          image: `traefik:${traefik}`,
          command: [
            '--providers.swarm=true',
            '--providers.swarm.exposedByDefault=false',
            '--entrypoints.web.address=:80',
          ],
          ports: ['80:80'],
          volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
          deploy: { placement: { constraints: ['node.role==manager'] } },
        },
        web: {
          image: 'nginx:1.27',
          networks: [network],
          deploy: {
            labels: [
              'traefik.enable=true',
              'traefik.http.routers.web.rule=Host(`shop.test`)',
              'traefik.http.services.web.loadbalancer.server.port=80',
            ],
          },
        },
      },
      networks: { [network]: {} },
    });

  it.each([check, plan])('makes an old Traefik a doubt, and Docker 29 makes it harm', async (command) => {
    const { run, write } = makeChange({ 'stack.yml': site('v3.3') });
    const statusWith = async (...args: string[]) => (await run(command, args)).status;

    expect((await run(command, [])).out).toContain('Docker 29 refuses requests from "proxy"');
    expect(await statusWith()).toBe(0);
    expect(await statusWith('--fail-on', 'doubt')).toBe(1);
    expect(await statusWith('--engine', '29')).toBe(1);
    expect((await run(command, ['--engine', '28'])).out).not.toContain('refuses requests');

    write({ 'stack.yml': site('v3.6') });
    expect((await run(command, [])).out).not.toContain('refuses requests');
  });

  it('still tries the routes of an old Traefik', async () => {
    const { run } = makeChange({ 'stack.yml': site('v3.3') }, { 'stack.yml': site('v3.3', 'back') });
    const { status, out } = await run(plan, ['--base', 'HEAD']);

    expect(status).toBe(1);
    expect(out).toContain('with Docker 29');
    expect(out).toContain('no-shared-network:shop_web');
  });
});

describe('a variable that only .env sets', () => {
  const deploy = 'docker stack deploy -c stack.yml shop';
  const doubts = async (files: Record<string, string>, image = 'acme/web:${TAG}') => {
    const { run } = makeChange({ 'stack.yml': `services: {web: {image: "${image}"}}`, '.env': 'TAG=2\n', ...files });
    const found = [];
    for (const command of [check, plan]) {
      const { status, out } = await run(command, []);
      expect(status).toBe(0);
      found.push(out.includes('Only .env sets TAG'));
    }
    expect(found[0]).toBe(found[1]);
    expect((await run(check, ['--fail-on', 'doubt'])).status).toBe(Number(found[0]));
    return found[0];
  };

  it.each([
    ['without a script', {}],
    ['with a plain command', { 'deploy.sh': deploy }],
    ['if a script only makes the file', { 'deploy.sh': `cp .env.example .env\nsed -i s/a/b/ .env\n${deploy}` }],
    ['if a script loads another file', { 'deploy.sh': `set -a; . ./prod.env\n${deploy}` }],
  ])('is a doubt %s', async (_, files) => expect(await doubts(files)).toBe(true));

  it.each([
    ['deploy.sh', `set -a; . ./.env; set +a\n${deploy}`],
    ['deploy.sh', `export $(grep -v '^#' .env | xargs)\n${deploy}`],
    ['deploy.sh', `env $(cat .env) ${deploy}`],
    ['deploy.sh', `while read -r line; do export "$line"; done < .env\n${deploy}`],
    ['deploy.sh', 'docker compose -f stack.yml config | docker stack deploy -c - shop'],
    ['deploy.sh', `swarmscope convert --run stack.yml -- ${deploy}`],
    ['deploy.sh', 'swarmscope deploy --context prod --variables .env -c stack.yml shop'],
    ['Makefile', `include .env\nexport\ndeploy:\n\t${deploy}\n`],
  ])('is no doubt if %s has %j', async (name, text) => expect(await doubts({ [name]: text })).toBe(false));

  it('is no doubt if the stack works without it', async () =>
    expect(await doubts({}, 'acme/web:${TAG:-1}')).toBe(false));
});

describe('a code that no longer exists', () => {
  it.each([
    ['# swarmscope-ignore no-shared-netwrk', true],
    ['# swarmscope-ignore-line unknown-name, no-shared-netwrk', true],
    ['# swarmscope-ignore unknown-name because it is outside', false],
  ])('gets a warning in the comment "%s": %s', async (comment, isWarned) => {
    const { run } = makeChange({ 'stack.yml': `services:\n  ${comment}\n  web: {image: acme/web:1}\n` }, {});

    const { status, err } = await run(check, ['stack.yml']);
    expect(status).toBe(0);
    expect(err.includes("isn't a code")).toBe(isWarned);
    expect(err.includes('stack.yml:2: "no-shared-netwrk"')).toBe(isWarned);
  });
});
