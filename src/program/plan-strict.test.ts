import fs from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../test/testing/folder';
import { openSimulation } from '../../test/testing/simulation';
import { withoutCredentials } from '../formats/credentials';
import { loadStack } from '../stack/compose/load';
import { deployStack } from '../stack/deploy/deploy';
import { readCluster } from '../stack/snapshot/read-swarm';
import { plan } from './plan';
import { catchOutput } from './testing/testbed';

const folder = folderWith({});
afterEach(() => vi.restoreAllMocks());

function write(name: string, contents: object | string): string {
  fs.writeFileSync(path.join(folder, name), typeof contents === 'string' ? contents : JSON.stringify(contents));
  return path.join(folder, name);
}

/** Deploys a stack, and returns a function that plans another one on a snapshot of that swarm. */
async function running(stack: object, { hides = false } = {}) {
  const trial = await openSimulation({ paused: true, config: { nodes: 2 } });
  const { config } = loadStack({ files: [{ name: 'old.yml', text: JSON.stringify(stack) }], folder, env: {} });
  const host = { read: (file: string) => fs.promises.readFile(file), out() {}, err() {} };
  await deployStack(trial.client, config, { stack: 'shop' }, host);
  await trial.pass(60_000);
  const cluster = await readCluster(trial.client).finally(() => trial.close());
  const snapshot = write('swarm.json', { snapshot: 1, ...(hides ? withoutCredentials(cluster) : cluster) });
  return async (next: object, flags = ['--fail-on=doubt']) => {
    let [out, err] = ['', ''];
    catchOutput(
      (text) => {
        out += text;
      },
      (text) => {
        err += text;
      },
    );
    const status = await plan(['--cluster', snapshot, '--stack', 'shop', ...flags, write('shop.yml', next)]);
    return { status, out, err };
  };
}

const shop = (api: object = {}, db: object = {}) => ({
  services: {
    api: { image: 'acme/api:1', environment: { DB_URL: 'redis://db:6379' }, networks: ['front', 'back'], ...api },
    db: { image: 'redis:7', networks: ['back'], ...db },
  },
  networks: { front: {}, back: {} },
});
const apart = { networks: ['front'] };

describe('connection checks in swarmscope plan', () => {
  it('plan lists a newly broken connection only once, and exits with 1 for it unless only failures stop', async () => {
    const planned = await running(shop());
    const { status, out, err } = await planned(shop(apart));
    expect([status, err]).toEqual([1, 'swarmscope: --fail-on doubt: a connection would fail\n']);
    expect(out).toMatch(
      /^.*the tasks would start, .*but a connection would fail\n.*\n.*\n\n✗ .*shop\.yml:1 {2}shop_api → db:6379 \(DB_URL\).*share no network.*\n {4}fix: /,
    );
    expect(out).not.toMatch(/Errors in the stack files|^ {2}db {2}from shop_api/m);
    const markdown = await planned(shop(apart), ['--format', 'markdown', '--fail-on=failure']);
    expect(markdown.status).toBe(0);
    expect(markdown.out).toMatch(/^### `shop`: .*\n\nOn a copy.*\n\nFiles.*\n\n- ! `.*` shop_api → db:6379/);
    expect(JSON.parse((await planned(shop(apart), ['--format', 'json'])).out).connections).toMatchObject([
      { service: 'shop_api', host: 'db', port: 6379, result: 'fails', before: 'works' },
    ]);
  });

  it('plan --fail-on doubt passes if a connection already fails, and counts it as working once it is fixed', async () => {
    const planned = await running(shop(apart));
    const same = await planned(shop({ ...apart, image: 'acme/api:2' }));
    expect(same.status).toBe(0);
    expect(same.out).toMatch(/but a connection fails already\n.*Already failing: shop_api → db/s);
    const repaired = await planned(shop());
    expect(repaired.status).toBe(0);
    expect(repaired.out).toMatch(/would work[^\n]*checked\n.*\. 1 connection works\.\n/s);
  });

  it('plan --fail-on doubt fails for a new broken connection, even if the snapshot hides the old value', async () => {
    const planned = await running(shop({ ...apart, environment: { SECRET_URL: 'other' } }), { hides: true });
    for (const environment of [{ SECRET_URL: 'redis://db' }, { SECRET_URL: 'other', DB_HOST: 'db' }])
      expect(await planned(shop({ ...apart, environment }))).toMatchObject({
        status: 1,
        err: expect.stringContaining('a connection would fail'),
      });
  });

  it('plan --fail-on doubt fails if a service can no longer resolve another, unless that one is pruned', async () => {
    const silent = { environment: {} };
    const planned = await running(shop(silent));
    const left = await planned(shop({ ...silent, ...apart }));
    expect([left.status, left.out]).toEqual([
      1,
      expect.stringMatching(/whether shop_api.* needs these host names.* db/),
    ]);
    const pruned = { ...shop(), services: { api: shop(silent).services.api } };
    expect((await planned(pruned, ['--fail-on=doubt', '--prune'])).status).toBe(0);
  });
});

describe('plan --fail-on doubt', () => {
  const edge = (order: string, image = 'nginx:1.27') => ({
    services: {
      edge: {
        image,
        ports: [{ target: 80, published: 80, mode: 'host' }],
        deploy: { mode: 'global', update_config: { order } },
      },
    },
  });

  it('plan --fail-on doubt fails for a check error that the change introduces, but not for an existing one', async () => {
    const brought = await (await running(edge('stop-first')))(edge('start-first'));
    expect([brought.status, brought.err]).toEqual([1, expect.stringContaining('--fail-on doubt: ')]);
    const more = { services: { ...edge('start-first').services, web: { image: 'nginx' } } };
    const old = await (await running(edge('start-first')))(more);
    expect([old.status, old.out]).toEqual([0, expect.stringContaining('never finish')]);
  });

  it('plan --fail-on doubt fails if a default would replace a running value, and prints neither value', async () => {
    const stack = (PASSWORD: string) => ({ services: { web: { image: 'nginx', environment: { PASSWORD } } } });
    const planned = await running(stack('Zq7-real'));
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is a variable of the file
    const { status, out } = await planned(stack('${SHOP_PASSWORD:-Zq7-default}'));
    expect([status, out.split('\n')[4]]).toEqual([1, expect.stringMatching(/SHOP_PASSWORD .*default overwrites/)]);
    expect(out).not.toContain('Zq7');
  });

  it('plan --fail-on doubt passes if an update may move a task away from a cache volume, but not from a data volume', async () => {
    for (const [volume, status] of [
      ['cache', 0],
      ['uploads', 1],
    ] as const) {
      const stack = (tag: number) => ({
        ...shop({ image: `acme/api:${tag}`, volumes: [`${volume}:/a`] }),
        volumes: { [volume]: {} },
      });
      expect((await (await running(stack(1)))(stack(2))).status).toBe(status);
    }
  });

  it('plan --fail-on doubt allows a higher memory limit, but fails for start-first updates with a writable volume', async () => {
    const stack = (memory: string, mounts: string[], order = 'stop-first') => {
      const placement = { constraints: ['node.role==manager'] };
      const deploy = { placement, resources: { limits: { memory } }, update_config: { order } };
      return { ...shop({ deploy, volumes: ['data:/data', ...mounts] }), volumes: { data: {} } };
    };
    const planned = await running(stack('256M', []));
    expect((await planned(stack('512M', ['/etc/hostname:/etc/node:ro']))).status).toBe(0);
    const overlap = await planned(stack('512M', [], 'start-first'));
    expect([overlap.status, overlap.out]).toEqual([1, expect.stringMatching(/start-first.*can use shop_data /)]);
  });
});

it('plan names the GPU, the platform or the certificate file that a failing task lacks', async () => {
  const planned = await running(shop());
  const generic_resources = [{ discrete_resource_spec: { kind: 'GPU', value: 1 } }];
  const gpu = await planned(shop({ deploy: { resources: { reservations: { generic_resources } } } }));
  expect(gpu.out).toMatch(/would fail\n.*add a node that offers 1 GPU.*^Changes/ms);
  expect(gpu.out).not.toMatch(/reserve less|lower the reservation/i);
  expect((await planned(shop({ image: 'arm64v8/nginx:1.27' }))).out).toMatch(
    /linux\/arm64: build it for amd64\n +add a node/,
  );
  const file = write('site.conf', 'server { listen 443 ssl; ssl_certificate /run/secrets/cert; }');
  const configs = [{ source: 'site', target: '/etc/nginx/conf.d/default.conf' }];
  const nginx = await planned({ ...shop({ image: 'nginx:1.27', configs }), configs: { site: { file } } });
  expect(nginx.out).toMatch(/^✗ .*\n.*cannot load certificate "\/run\/secrets\/cert"/m);
});
