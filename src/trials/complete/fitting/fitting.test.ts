import { describe, expect, it } from 'vitest';
import { nodeTimers } from '../../../simulation/engine/listeners/host-timers';
import type { Files } from '../../../simulation/unix/files';
import { FileSystem } from '../../../simulation/unix/files/file-system';
import { readCluster } from '../../../stack/checks';
import { loadStack } from '../../../stack/compose/load';
import { deployStack } from '../../../stack/deploy/deploy';
import { settle } from '../../copy/settled';
import { TrialCluster } from '../../copy/trial-cluster';
import { planText } from '../../report/plan-text';
import { planStack } from '../../report/testing/planned';
import { completeStack } from './complete-stack';
import { missingPrerequisites } from './prerequisites';

const missing = () => Promise.reject(Object.assign(new Error('none'), { code: 'ENOENT' }));

/** Plans a stack as `swarmscope plan` does, with these files and variables. */
async function plan(
  text: string,
  {
    files = {},
    env = {},
    fillsAll = false,
    cluster,
    disk,
  }: {
    files?: Readonly<Record<string, string>>;
    env?: Readonly<Record<string, string>>;
    fillsAll?: boolean;
    cluster?: string;
    disk?: Files;
  } = {},
) {
  const all: Readonly<Record<string, string>> = { '/s/shop.yml': text, ...files };
  const read = (path: string) => (path in all ? Promise.resolve(new TextEncoder().encode(all[path])) : missing());
  const given = cluster === undefined ? {} : { cluster: readCluster(cluster) };
  const complete = await completeStack(
    ['shop.yml'],
    { folder: '/s', env, read },
    { fillsGaps: cluster === undefined, fillsAll },
  );
  return planStack({ stack: 'shop', host: nodeTimers, ...complete, ...given, ...(disk && { disk }) });
}

const service = (text: string) => `services:\n  web: {image: acme/shop, ${text}}\n`;

describe('the cluster that plan assumes for a stack file', () => {
  it('plan assumes the networks, secrets, labels and folders that a file needs, and lists them as commands', async () => {
    const text = `
services:
  web:
    image: "nginx:\${TAG}"
    networks: [edge]
    secrets: [key]
    volumes: ["/data/web:/data", "/data/web.conf:/web.conf", "/logs/{{.Node.Hostname}}:/logs"]
    deploy: {placement: {constraints: [node.labels.disk == ssd, node.hostname == fast]}, resources: {reservations: {memory: 20G}}}
networks: {edge: {external: true}}
secrets: {key: {external: true}}
volumes:
  disk: {driver_opts: {type: none, o: bind, device: /mnt/disk}}
  share: {driver_opts: {type: nfs, o: "addr=192.0.2.9,rw", device: ":/media"}}
  files: {driver_opts: {type: cifs, o: "username=me", device: "//192.0.2.8/files"}}
`;
    const { settledAt, assumed } = await plan(text);
    expect(settledAt).toBeGreaterThan(0);
    expect(assumed).toEqual(
      expect.arrayContaining([
        'export TAG=latest',
        'docker network create --driver overlay edge',
        'docker secret create key FILE',
        'docker node update --label-add disk=ssd fast',
        'mkdir -p /data/web  # on each node',
        'mkdir -p /logs/NODE  # on each node',
        'install -D /dev/null /data/web.conf  # on each node',
        'mkdir -p /mnt/disk  # on each node',
        '# 192.0.2.9 shares /media by nfs',
        '# 192.0.2.8 shares /files by cifs',
      ]),
    );
  });

  it('plan assumes a service for an unknown host on an external network, but not for a misspelt name', async () => {
    const site = (host: string) => ({
      '/s/a.conf': `server { listen 80; location / { proxy_pass http://${host}:3000; } }`,
    });
    const text = `
services:
  web: {image: nginx, networks: [edge], configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]}
  backend: {image: acme/backend, networks: [edge]}
networks: {edge: {external: true}}
configs: {site: {file: a.conf}}
`;
    const { assumed, settledAt } = await plan(text, { files: site('billing') });
    expect(settledAt).toBeGreaterThan(0);
    expect(assumed).toContain('docker service create --detach --name billing --network name=edge,alias=billing IMAGE');
    expect((await plan(text, { files: site('bakend') })).pending[0]?.message).toContain(
      'host not found in upstream "bakend"',
    );
  });

  it('plan copies bind-mounted local files and folders to the assumed nodes', async () => {
    const disk = new FileSystem();
    disk.write('/s/run.sh', '#!/bin/sh\nexec nginx -g "daemon off;"\n');
    disk.change('/s/run.sh', { mode: 0o755 });
    disk.write('/s/sites/shop.conf', 'server { listen 80 }');
    disk.makeFolder('/s/empty');
    const site = (volumes: string) => `services:\n  web: {image: nginx, ${volumes}}\n`;
    const good = await plan(site('command: /run.sh, volumes: ["./run.sh:/run.sh", "./empty:/data"]'), { disk });
    expect(good).toMatchObject({ pending: [], settledAt: expect.any(Number) });
    expect(good.assumed).toEqual([
      'mkdir -p /s/empty  # on each node',
      'tar c /s/run.sh | ssh NODE tar x -C /  # to each node',
    ]);
    const bad = await plan(site('volumes: ["./sites:/etc/nginx/conf.d", "./certificates:/etc/nginx/ssl"]'), { disk });
    expect(bad.pending[0]?.message).toContain('unexpected "}" in /etc/nginx/conf.d/shop.conf:1');
  });

  it('plan assumes nothing when the user describes the cluster', async () => {
    const text = `${service('networks: [edge]')}networks: {edge: {external: true}}\n`;
    const { refusal, assumed } = await plan(text, { cluster: 'nodes: [{name: a, role: manager}]' });
    expect(refusal).toContain('network "edge" is declared as external, but could not be found');
    expect(assumed).toEqual([]);
  });

  it('plan lists all missing variables and files at once, or continues with example values on request', async () => {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: these are variables of the file
    const text = `${service('environment: {A: "${A:?}", B: "${B:?no b}"}, configs: [one, two]')}configs: {one: {file: 1.conf}, two: {file: 2.conf}}\n`;
    expect((await plan(text)).missing).toEqual({ variables: ['A', 'B'], files: ['/s/1.conf', '/s/2.conf'] });
    expect((await plan(text, { fillsAll: true })).settledAt).toBeGreaterThan(0);
    const whole = { env: { A: '1', B: '2' }, files: { '/s/1.conf': '1', '/s/2.conf': '2' } };
    expect((await plan(text, whole)).settledAt).toBeGreaterThan(0);
  });
});

it('plan picks example values for unset variables that are valid where they are used', async () => {
  // biome-ignore-start lint/suspicious/noTemplateCurlyInString: these are variables of the file
  const text = `
services:
  web:
    image: acme/web
    user: "\${APP_UID}:\${APP_GID}"
    extra_hosts: ["db:\${DB_HOST}"]
    stop_signal: \${STOP}
    ulimits: {nofile: "\${FILES}"}
    command: nginx --port \${OUTSIDE}
    environment: [DATABASE_URL=$DATABASE_URL, EMAIL_HOST=$EMAIL_HOST, EMAIL_PASS=$EMAIL_PASS]
    ports: ["\${ADDRESS}:\${OUTSIDE}:80"]
    volumes: ["/srv/\${OUTSIDE}:/data"]
    secrets: [key]
    deploy:
      endpoint_mode: \${HOW}
      placement: {constraints: ["node.role == \${ROLE}", "node.id == \${NODE}", "node.ip == \${IP}"]}
      update_config: {order: "\${ORDER}", failure_action: "\${FAILURE}"}
networks: {default: {driver: "\${DRIVER}", ipam: {config: [{subnet: "10.9.\${THIRD}.0/24"}]}}}
secrets: {key: {file: "\${KEYS}/key"}}
`;
  // biome-ignore-end lint/suspicious/noTemplateCurlyInString: as above
  const { assumed, refusal, settledAt } = await plan(text);
  expect({ refusal, settled: settledAt !== undefined }).toEqual({ refusal: undefined, settled: true });
  expect(assumed).toEqual(
    expect.arrayContaining([
      'export APP_UID=1000',
      'export DATABASE_URL=postgres://user:changeme@postgres.example.com:5432/app',
      'export EMAIL_HOST=example.com',
      'export EMAIL_PASS=changeme',
      "printf '#assumed\\n' > /s/keys/key",
    ]),
  );
});

const check = (test: string) => `healthcheck: {test: ${test}, interval: 2s}`;

it('plan fills an unset port variable with the port that the health check requests', async () => {
  const text = service(
    // biome-ignore lint/suspicious/noTemplateCurlyInString: these are variables of the file
    'ports: ["${PORT}:${PORT}"], environment: {PORT: "${PORT}"}, healthcheck: {test: "curl -f localhost:6380"}',
  );
  expect(await plan(text)).toMatchObject({ assumed: ['export PORT=6380'], pending: [] });
});

it('plan fills a missing env_file with the variables that the image needs', async () => {
  const text = 'services:\n  db: {image: postgres, env_file: db.env}\n  web: {image: nginx, env_file: [web.env]}\n';
  const { assumed, settledAt } = await plan(text);
  expect(settledAt).toBeGreaterThan(0);
  expect(assumed).toEqual(["printf 'POSTGRES_PASSWORD=example\\n' > /s/db.env", 'touch /s/web.env']);
  expect((await plan(text, { cluster: 'nodes: [{name: a, role: manager}]' })).missing?.files).toEqual([
    '/s/db.env',
    '/s/web.env',
  ]);
});

it.each([
  'image: alpine, command: crond -f -l 2',
  'image: alpine, command: sh -c "echo hi > /etc/crontabs/root; crond -f"',
  'image: alpine, command: sh -c "wget -qO- https://github.com/acme/tool/releases/tool.tar.gz | tar xz -C /usr/local/bin && sleep infinity"',
  `image: "postgres:16", environment: [POSTGRES_PASSWORD=x], entrypoint: sh -c "/usr/local/bin/docker-entrypoint.sh postgres; echo ended", ${check('pg_isready')}`,
  'image: grafana/grafana, entrypoint: /setup.sh, configs: [{source: setup, target: /setup.sh}]',
  'image: alpine, command: sh -c "/setup.sh && sleep infinity", configs: [{source: setup, target: /setup.sh, mode: 0755}]',
])('a service starts in a plan as it would on a real machine: %s', async (text) => {
  const { settledAt, pending } = await plan(`services: {web: {${text}}}\nconfigs: {setup: {external: true}}\n`);
  expect({ pending, settled: settledAt !== undefined }).toEqual({ pending: [], settled: true });
});

it('plan suggests a popular image for a misspelt image name', async () => {
  const { meantImages } = await plan(
    'services: {a: {image: "ngnix:1.27"}, b: {image: shop}, c: {image: acme/ngnix}}\n',
  );
  expect(meantImages).toEqual({ 'ngnix:1.27': 'nginx' });
});

describe("planning with an image that the catalogue doesn't know", () => {
  it.each([
    check('["CMD", "curl", "-f", "http://localhost:3000/health"]'),
    check('["CMD-SHELL", "pg_isready | grep accepting"]'),
    check('["CMD", "/app/bin/check", "--deep"]'),
    check('"test -f /tmp/ready"'),
    check('"netstat -nlt | grep :25"'),
    check('"wget -nv --tries=1 --spider http://localhost:8080/"'),
    'command: --path=/host',
    'command: sh -c "exit 0", deploy: {restart_policy: {condition: on-failure}}',
    'command: sh -c "npx migrate && npm start"',
    'command: sh -c "cd /srv/shop && . ./env.sh && cp config.example config.json && exec ./shop"',
    'command: sh -c "bash ./wait-for.sh db:5432 && envsubst < /etc/in > /srv/out/config && chown app /srv/out && shop"',
    'command: sh -c "cat /srv/banner && tail -f /srv/log/shop.log"',
    'user: app, entrypoint: /entrypoint.sh, command: [test]',
  ])('a service with an unknown image starts with %s', async (text) => {
    expect((await plan(service(text))).settledAt).toBeGreaterThan(0);
  });

  it.each([
    [check('["CMD", "curl -f http://localhost || exit 1"]'), 'no such file or directory'],
    [check('["CMD", "curl", "-f", "http://localhost", "||", "exit", "1"]'), 'its health check ends with'],
    [`ports: ["8080:80"], ${check('"curl -f localhost:8080"')}`, 'its health check ends with 7'],
    [`environment: {PORT: 3000}, ${check('"curl -f localhost:8080"')}`, 'its health check ends with 7'],
    ['deploy: {resources: {reservations: {cpus: "1000"}}}', 'insufficient resources'],
    [
      'deploy: {placement: {constraints: [node.role == manager, node.role != manager]}}',
      'no node can meet both node.role == manager and node.role != manager',
    ],
  ])('a service with an unknown image fails to start with %s', async (text, why) => {
    const { settledAt, pending } = await plan(service(text));
    expect(settledAt).toBeUndefined();
    expect(pending[0]?.message).toContain(why);
  });
});

it('deployStack creates bind-mounted folders on request, as the command "Run It Here" needs', async () => {
  const trial = await TrialCluster.open({ host: nodeTimers });
  const { config } = loadStack({
    files: [{ name: 's.yml', text: service('volumes: ["/data/web:/data"]') }],
    folder: '/s',
    env: {},
  });
  const silent = { read: missing, out: () => {}, err: () => {} };
  await deployStack(trial.client, config, { stack: 'shop', createsFolders: true }, silent);
  expect(await settle(trial, 60_000)).toBeGreaterThan(0);
  await trial.close();
});

describe("adding a stack's prerequisites to an existing swarm", () => {
  const text = `
services:
  web: {image: nginx, networks: [edge], secrets: [key]}
  train:
    image: acme/train
    logging: {driver: loki}
    deploy: {replicas: 2, resources: {reservations: {generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}}}
  db:
    image: redis
    deploy: {placement: {constraints: [node.labels.disk == ssd, node.role == worker]}, resources: {reservations: {memory: 1G}}}
  big: {image: redis, deploy: {resources: {reservations: {memory: 30G}}}}
networks: {edge: {external: true}}
secrets: {key: {external: true}}
`;
  const { config } = loadStack({ files: [{ name: 's.yml', text }], folder: '/s', env: {} });

  it('missingPrerequisites adds only what a swarm lacks to run the stack, and can undo it', async () => {
    const trial = await TrialCluster.open({ host: nodeTimers });
    const additions = await missingPrerequisites(trial.client, config, 'shop');
    expect(additions.map(({ commands }) => commands)).toEqual([
      ['docker network create --driver overlay edge'],
      ['docker secret create key FILE'],
      ['docker node update --label-add disk=ssd swarm-2'],
      [
        'docker-machine create --engine-opt node-generic-resource=gpu=4 swarm-4 && ssh swarm-4 docker swarm join --token $(docker swarm join-token -q worker) swarm-1',
        '# swarm-4 has 2 CPUs and 60GiB of memory',
        'ssh swarm-4 docker plugin install --grant-all-permissions loki',
      ],
    ]);
    for (const { add } of additions) await add();
    const silent = { read: missing, out: () => {}, err: () => {} };
    await deployStack(trial.client, config, { stack: 'shop' }, silent);
    expect(await settle(trial, 120_000)).toBeGreaterThan(0);
    expect(await missingPrerequisites(trial.client, config, 'shop')).toEqual([]);
    await trial.close();
  });
});

describe('planning with an image from the catalogue', () => {
  const password = 'environment: {POSTGRES_PASSWORD: x, MYSQL_ROOT_PASSWORD: x}';

  it("plan assumes that an unknown script exists in an application's image, but not in the python image", async () => {
    const settled = async (text: string) => (await plan(`services: {web: {${text}}}\n`)).settledAt !== undefined;
    expect(await settled('image: nextcloud, entrypoint: /cron.sh')).toBe(true);
    const misspelt = await plan('services: {web: {image: nextcloud, entrypoint: /entrypiont.sh}}\n');
    expect(misspelt.doubts).toEqual([expect.stringContaining('whether shop_web keeps running')]);
    expect(await settled('image: "python:3.13", command: /start.sh')).toBe(false);
    const fetched = 'apk add git && git clone https://example.com/a /a && chmod +x /a/run.sh && exec /a/run.sh';
    expect(await settled(`image: alpine, command: sh -c "${fetched}"`)).toBe(true);
  });

  it('plan reports a program, file or password that the real image would lack too', async () => {
    const told = async (text: string) => (await plan(`services: {web: {${text}}}\n`)).pending[0]?.message;
    expect(await told(`image: "nginx:1.27-alpine-slim", ${check('"mysqladmin ping"')}`)).toContain(
      'mysqladmin: not found',
    );
    expect(await told('image: "postgres:16", environment: [POSTGRES_PASSWORD_FILE=/run/secrets/pw]')).toBe(
      'exits with 1: /usr/local/bin/docker-entrypoint.sh: /run/secrets/pw: No such file or directory',
    );
    expect(await told('image: "node:22", command: node server.js')).toBe(
      "exits with 1: Error: Cannot find module '/server.js'",
    );
    expect(await told('image: "postgres:16"')).toMatch(/^exits with 1: Error: Database is uninitialized/);
  });

  it.each([
    `image: apache/kafka, environment: {KAFKA_LISTENERS: "IN://0.0.0.0:29092"}, ${check('["CMD", "nc", "-z", "localhost", "29092"]')}`,
    `image: dpage/pgadmin4, environment: {PGADMIN_DEFAULT_EMAIL: a@example.com, PGADMIN_DEFAULT_PASSWORD: x, PGADMIN_LISTEN_PORT: 5050}, healthcheck: {test: "wget -q --spider localhost:5050"}`,
    `image: n8nio/n8n, environment: {N8N_PORT: 80}, entrypoint: /docker-entrypoint.sh, healthcheck: {test: "wget -q --spider localhost"}`,
    `image: ghcr.io/open-webui/open-webui, healthcheck: {test: "curl -sf localhost:8080/api/config | grep WebUI", start_period: 1m}`,
  ])("a known image passes a health check that its catalogue entry doesn't cover: %s", async (text) => {
    expect((await plan(`services: {web: {${text}}}\n`)).settledAt).toBeGreaterThan(0);
  });

  it.each([
    ['image: traefik, command: --web --docker', 'field not found, node: docker'],
    ['image: "traefik:v3.3", command: --providers.docker.swarmMode=true', 'please use the Swarm Provider instead'],
    ['image: "traefik:v2.11", command: --providers.docker.swarmMode=true'],
    ['image: "traefik:1.7", command: --web --docker'],
    [`image: mysql, command: --default-authentication-plugin=x, ${password}`, "unknown variable 'default-auth"],
    [`image: "mysql:8", command: mysqld --default_authentication_plugin=x, ${password}`, 'unknown variable'],
    [`image: "mysql:8.0", command: --default-authentication-plugin=x, ${password}`],
    [`image: postgres, command: postgres -c max_conections=9, ${password}`, 'parameter "max_conections"'],
    [`image: postgres, command: -c max_connections=9 -c pg_stat_statements.track=all, ${password}`],
    ['image: redis, command: redis-server --apendonly yes', "'apendonly' Bad directive"],
    ['image: prom/prometheus, command: --storage.tsdb.retention=9d', "unknown long flag '--storage.tsdb.retention'"],
    ['image: prom/prometheus, command: --storage.tsdb.retention.time=9d'],
    ['image: prom/prometheus, command: --config.file=/etc/prom.yml', 'open /etc/prom.yml: no such file or directory'],
    ['image: prom/prometheus, command: --config.file=/data/prom.yml, volumes: [/data]'],
    [
      'image: rabbitmq, environment: {RABBITMQ_DEFAULT_PASS_FILE: /x}',
      'RABBITMQ_DEFAULT_PASS_FILE is set but deprecated',
    ],
  ])("a known image exits only for settings that its version doesn't accept: %s", async (text, why?: string) => {
    const [task] = (await plan(`services: {web: {${text}}}\n`)).pending;
    if (why === undefined) expect(task).toBeUndefined();
    else expect(task?.message).toContain(why);
  });

  it.each([
    ['port 6390\nrequirepass secret\n', 'redis-cli -p 6390 -a secret ping | grep PONG', true],
    ['port 6390\n', 'redis-cli ping', false],
    ['#assumed\n', 'redis-cli -p 6391 ping', true],
  ])('simulated Redis follows its configuration file %j when checked with %s', async (conf, test, runs) => {
    const text = `services: {db: {image: redis, command: redis-server /r.conf, configs: [{source: conf, target: /r.conf}], ${check(`"${test}"`)}}}\nconfigs: {conf: {file: r.conf}}\n`;
    expect((await plan(text, { files: { '/s/r.conf': conf } })).settledAt !== undefined).toBe(runs);
  });

  it.each(['image: minio/minio, command: server /data', 'image: hashicorp/vault, command: agent -config=/a.hcl'])(
    'a known image accepts its own subcommands: %s',
    async (text) => {
      expect((await plan(`services: {web: {${text}}}\n`)).settledAt).toBeGreaterThan(0);
    },
  );

  it('an image named php counts as an application, unless it is the official PHP image', async () => {
    const text = (image: string) => `services: {web: {image: ${image}}}\n`;
    expect(await plan(text('registry.example.com/php'))).toMatchObject({ pending: [] });
    expect((await plan(text('registry.example.com/library/php'))).pending).toHaveLength(1);
    expect((await plan(text('php'))).pending).toHaveLength(1);
  });

  it('an entrypoint script that only runs its arguments exits with 0 if it gets none', async () => {
    const ended = async (text: string) => (await plan(`services: {web: {${text}}}\n`)).pending[0]?.message;
    expect(await ended('image: redis, entrypoint: docker-entrypoint.sh')).toContain(
      'exits with 0 and writes nothing. With "entrypoint", a service loses the command of its image: redis-server',
    );
    expect(await ended('image: redis, command: sh -c "exec docker-entrypoint.sh"')).toContain('exits with 0');
    expect(await ended('image: redis, entrypoint: docker-entrypoint.sh, command: redis-server')).toBeUndefined();
    expect(await ended('image: influxdb, entrypoint: /entrypoint.sh')).toBeUndefined();
  });

  it('plan passes a service that crashes several times until its upstream is ready', async () => {
    const site = { '/s/a.conf': 'server { listen 80; location / { proxy_pass http://api:3000; } }' };
    const text = `
services:
  web: {image: nginx, configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]}
  api: {image: acme/api, x-swarmscope: {ports: [3000], startTime: 40s}, healthcheck: {test: "curl -f localhost:3000", interval: 5s, retries: 20}}
configs: {site: {file: a.conf}}
`;
    const found = await plan(text, { files: site });
    expect(found).toMatchObject({ pending: [], settledAt: expect.any(Number) });
    expect(planText(found)).toMatch(/nginx:latest on swarm-\d from [\d.]+s, after \d tasks that ended\n/);
  });

  it('a service starts only if the services in its x-swarmscope "needs" exist', async () => {
    const shop = (needs: string) =>
      `x-swarmscope: {ports: [3000], needs: [${needs}]}, ${check('"curl -f localhost:3000"')}`;
    expect((await plan(`${service(shop('db'))}  db: {image: redis}\n`)).settledAt).toBeGreaterThan(0);
    expect((await plan(service(shop('db')))).settledAt).toBeUndefined();
    expect((await plan(service('x-swarmscope: {colour: red}'))).doubts.join()).toContain('colour is not known');
  });
});

it('Postgres needs a password with its own entrypoint, but not after pg_basebackup fetched the data', async () => {
  const replica = 'sh -c "pg_basebackup -h db -D /var/lib/postgresql/data; exec postgres -c hot_standby=on"';
  const text = (entrypoint: string) => `services:\n  replica: {image: "postgres:16"${entrypoint}}\n`;
  expect(await plan(text(`, entrypoint: '${replica}'`))).toMatchObject({ pending: [] });
  expect(await plan(text(''))).toMatchObject({ pending: [{ message: expect.stringContaining('password') }] });
});
