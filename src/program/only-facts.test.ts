// A guess of ours stops no release. Each case has its nearest neighbour, in which a fact does.
import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { folderWith } from '../../test/testing/folder';
import type { Edits } from '../client/node/git/testing/repository';
import { loadForDeployment } from '../deploy/load/load';
import { deployStack } from '../stack/deploy/deploy';
import { check } from './check';
import { connections } from './connections/command';
import { plan } from './plan';
import { stackFiles } from './stack-files';
import { makeChange } from './testing/change';
import { run } from './testing/run';
import { servedSwarm } from './testing/served-swarm';

const stackOf = (services: object, more = {}) => stringify({ services, ...more }, { lineWidth: 0 });
const planOf = (files: Edits, ...args: string[]) => makeChange(files).run(plan, args);
const statusOfChange = async (before: Edits, after: Edits) => (await makeChange(before, after).plan()).status;
const deploy = { replicas: 1 };
const external = { external: true };

describe('an image or a folder', () => {
  it.each([
    ['', 1],
    ['RUN apk add jq', 1],
    ['RUN apk add wget', 0],
  ])('BusyBox’s wget fails for localhost, unless the Dockerfile replaces it: %j', async (step, status) => {
    const healthcheck = { test: 'wget -q --spider http://localhost/', interval: '10s' };
    const files = {
      Dockerfile: `FROM nginx:alpine\n${step}\nCOPY site.conf /etc/nginx/conf.d/default.conf\n`,
      'site.conf': 'server { listen 80; location / { return 200 "up"; } }\n',
      'stack.yml': stackOf({ site: { image: 'acme/site:1', build: '.', healthcheck } }),
    };
    expect((await planOf(files, 'stack.yml')).status).toBe(status);
  });

  it.each([
    ['v8', 1],
    ['v8-alpine', 0],
  ])('an image without a system has a shell if its tag names one: %s', async (tag, status) => {
    const logs = { image: `amir20/dozzle:${tag}`, entrypoint: ['/bin/sh', '-c', 'sleep 9999'] };
    expect((await planOf({ 'stack.yml': stackOf({ logs }) }, 'stack.yml')).status).toBe(status);
  });

  it('a published port that nothing serves stops a release only if it worked, is new, or is the only one', async () => {
    const publishing = (...ports: string[]) => ({
      'stack.yml': stackOf({ web: { image: 'nginx:1.27', ports, deploy } }),
    });

    expect((await planOf(publishing('80:80', '443:443'))).status).toBe(0);
    expect((await planOf(publishing('443:443'))).status).toBe(1);
    expect(await statusOfChange(publishing('80:80', '81:80'), publishing('80:80', '81:81'))).toBe(1);
    expect(await statusOfChange(publishing('80:80'), publishing('80:80', '81:81'))).toBe(1);
  });

  it.each([
    ['REALM', 0],
    ['HOST', 1],
  ])('quotes around a service’s name in %s', async (key, status) => {
    const services = { web: { image: 'acme/web:1', environment: [`${key}="cache"`] }, cache: { image: 'redis:7' } };
    expect((await planOf({ 'stack.yml': stackOf(services) }, 'stack.yml')).status).toBe(status);
  });

  const restart = (service: object) => {
    const withLevel = (LEVEL: string) => ({
      'stack.yml': stackOf(
        { app: { environment: { LEVEL }, deploy: { placement: { constraints: ['node.labels.a == b'] } }, ...service } },
        { volumes: { rows: {} } },
      ),
    });
    return statusOfChange(withLevel('info'), withLevel('debug'));
  };

  it.each([
    ['/app/.next', 0],
    ['/app/dist', 0],
    ['/srv/dist', 1],
    ['/app/uploads', 1],
  ])('an anonymous volume at %s beside the source in /app', async (folder, status) => {
    expect(await restart({ image: 'acme/ui:1', volumes: ['.:/app', folder] })).toBe(status);
  });

  it.each([
    ['http://app/srv/d1', 0],
    ['--console-address :9001 /srv/d{1...4}', 0],
    ['--certs-dir /srv/d1 /data', 1],
    ['http://app/data', 1],
  ])('a store with a volume at /srv/d1 serves %s', async (drives, status) => {
    expect(await restart({ image: 'minio/minio', command: `server ${drives}`, volumes: ['rows:/srv/d1'] })).toBe(
      status,
    );
  });

  it('a relative mount that the checkout lacks is a warning, unless Git ignores it', async () => {
    const stack = { 'stack.yml': stackOf({ web: { image: 'acme/web:1', volumes: ['./site:/site:ro'] } }) };
    const levelsWith = async (files: Edits) => {
      const { out } = await makeChange({ ...stack, ...files }).run(check, ['--format=json', 'stack.yml']);
      const found: { code: string; level: string }[] = JSON.parse(out).diagnostics;
      return found.flatMap(({ code, level }) => (code === 'missing-mount' ? level : []));
    };

    expect(await levelsWith({})).toEqual(['warning']);
    expect(await levelsWith({ '.gitignore': 'site/\n' })).toEqual(['note']);
    expect(await levelsWith({ 'site/index.html': 'hello' })).toEqual([]);
  });
});

describe('our own assumptions', () => {
  const user = (network: string) =>
    stackOf({ app: { image: 'acme/app:1', networks: [network], deploy } }, { networks: { [network]: external } });
  const creator = (name: string) =>
    stackOf({ app: { image: 'acme/app:1', networks: ['own'], deploy } }, { networks: { own: { name } } });

  it.each(['charts_own', 'shared'])(
    'a stack may begin to create %s, which only another stack has needed',
    async (name) => {
      const before = { 'charts/stack.yml': user('edge'), 'metrics/stack.yml': user(name) };
      expect(await statusOfChange(before, { 'charts/stack.yml': creator(name) })).toBe(0);
    },
  );

  it.each(['charts_own', 'shared'])('Docker refuses it if the stack itself took %s from elsewhere', async (name) => {
    expect(await statusOfChange({ 'charts/stack.yml': user(name) }, { 'charts/stack.yml': creator(name) })).toBe(1);
  });

  it('a second file under one name finds the stack’s own network', async () => {
    const services = { ui: { image: 'acme/ui:1', networks: ['cache_default'] }, report: { image: 'acme/report:1' } };
    const files = {
      'a/stack.yml': stackOf({ store: { image: 'redis:7' } }),
      'b/stack.yml': stackOf(services, { networks: { cache_default: external } }),
      'deploy.sh': 'docker stack deploy -c a/stack.yml cache\ndocker stack deploy -c b/stack.yml cache\n',
    };
    expect((await planOf(files)).status).toBe(0);
  });

  it.each([
    ['{{ "settings of this release %s" | format(version) | hash("md5") }}', 0],
    ['{{ .Checksum.Of.The.Settings.Of.This.Release.And.Its.Files }}', 0],
    ['a'.repeat(64), 1],
  ])('a template names a config %s', async (suffix, status) => {
    const text = `services:\n  relay: {image: "acme/relay:{{ version }}"}\nconfigs:\n  main:\n    file: a.ini\n    name: relay_settings_${suffix}\n`;
    expect((await makeChange({ 'stack.yml.j2': text, 'a.ini': 'a' }).run(check, [])).status).toBe(status);
  });

  it('a file with a gap is a part if a script merges files that we can’t name', async () => {
    const files = {
      'web/stack.yml': stackOf({ web: { image: 'acme/web:1', deploy } }),
      'docker-compose.demo.yml': stackOf({ seeder: { image: 'acme/seeder:1', networks: ['backbone'], deploy } }),
    };
    expect((await planOf(files)).status).toBe(1);
    expect((await planOf({ ...files, 'merge.sh': 'docker compose $(list-files) config > all.yml\n' })).status).toBe(0);
  });
});

it('an edited config passes only in a project that swarmscope deploy deploys', async () => {
  const files = {
    'stack.yml': stackOf(
      { web: { image: 'acme/web:1', configs: ['site'] } },
      { configs: { site: { file: 'site.ini' } } },
    ),
    'site.ini': 'a',
  };
  const project = { 'swarmscope.yml': 'swarms: {main: {context: prod}}\n' };

  expect(await statusOfChange(files, { 'site.ini': 'b' })).toBe(1);
  expect(await statusOfChange({ ...files, ...project }, { 'site.ini': 'b' })).toBe(0);
});

it('a proxy’s stack doesn’t answer for the routes that other stacks copy from each other', async () => {
  const onEdge = (service: object, network: object = external) =>
    stackOf({ app: { networks: ['edge'], ...service } }, { networks: { edge: network } });
  const site = (host: string) => {
    const labels = {
      'traefik.http.routers.site.rule': `Host(\`${host}\`)`,
      [`traefik.http.services.${host}.loadbalancer.server.port`]: '80',
    };
    return onEdge({ image: 'nginx:1.27', deploy: { labels } });
  };
  const traefik = {
    image: 'traefik:v3.6',
    command: ['--providers.swarm.network=edge', '--entrypoints.web.address=:80'],
    ports: ['80:80'],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
    deploy: { placement: { constraints: ['node.role==manager'] } },
  };
  const files = { 'proxy/stack.yml': onEdge(traefik), 'blog/stack.yml': site('blog'), 'shop/stack.yml': site('shop') };

  expect((await planOf(files, 'proxy/stack.yml')).status).toBe(0);
  expect((await planOf(files, 'shop/stack.yml')).status).toBe(1);
});

it.each([
  ['rollback', 0, 'whether you have fixed that'],
  ['pause', 1, 'bind source path does not exist'],
])('a missing folder stops a plan only while the swarm shows it: %s', async (failure_action, status, words) => {
  const { host, client, write } = await servedSwarm();
  const web = { image: 'nginx:1.27', deploy: { update_config: { failure_action } } };
  const mounting = { ...web, volumes: ['/srv/site:/site:ro'] };

  for (const service of [web, mounting]) {
    const file = write('stack.yml', stackOf({ web: service }));
    const { loaded, read } = await loadForDeployment([file], { ...stackFiles, folder: '/', env: {} });
    await deployStack(client, loaded.config, { stack: 'shop' }, { read, out() {}, err() {} });
    await client.lab.step({ milliseconds: 60_000 });
  }

  const file = write('stack.yml', stackOf({ web: { ...mounting, environment: { LEVEL: 'debug' } } }));
  const result = await run(plan, '--host', host, '--stack=shop', file);
  expect(result.out.replace(/\s+/g, ' ')).toContain(words);
  expect(result.status).toBe(status);
});

describe('a connection works only as far as it was tried', () => {
  const secret = { secrets: ['db'] };

  it.each<[string, object, object, string]>([
    ['the same secret', { WORDPRESS_DB_PASSWORD_FILE: '/run/secrets/db' }, external, 'works'],
    ['a password beside an external secret', { WORDPRESS_DB_PASSWORD: 'pear' }, external, 'untried-login'],
    [
      'another password than the secret’s file',
      { WORDPRESS_DB_PASSWORD: 'pear' },
      { file: 'db.txt' },
      'other-password',
    ],
  ])('%s', async (_, password, declared, answer) => {
    const ofServer = { MYSQL_USER: 'blog', MYSQL_PASSWORD_FILE: '/run/secrets/db', MYSQL_RANDOM_ROOT_PASSWORD: '1' };
    const services = {
      blog: {
        image: 'wordpress:6',
        ...secret,
        environment: { WORDPRESS_DB_HOST: 'db:3306', WORDPRESS_DB_USER: 'blog', ...password },
      },
      db: { image: 'mysql:8.4', ...secret, environment: ofServer },
    };
    const folder = folderWith({ 'stack.yml': stackOf(services, { secrets: { db: declared } }), 'db.txt': 'quince\n' });
    const { out } = await run(connections, '--format=json', folder);

    const [{ code, result }] = JSON.parse(out).connections;
    expect(code ?? result).toBe(answer);
    expect(out).not.toMatch(/quince|pear/);
  });
});
