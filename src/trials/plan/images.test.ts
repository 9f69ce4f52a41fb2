import { describe, expect, it } from 'vitest';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import { readCluster as readClusterText } from '../../stack/checks';
import { OwnImages } from '../../stack/images/own-images';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { readSnapshot } from '../../stack/snapshot/read-swarm';
import { openSwarm } from '../connections/testing/stacks';
import type { PlanOptions } from '../report/testing/planned';
import { planStack } from '../report/testing/planned';
import { stackOptions, swarmAfter } from '../run/change/testing/swarm';

/** Plans a stack beside the files of its repository. */
async function planBeside(files: Readonly<Record<string, string>>, services: object, more: Partial<PlanOptions> = {}) {
  const options = stackOptions(services);
  const imageRecords = await new OwnImages({ disk: memoryDisk(files) }).recordsOf({
    ...options.loaded,
    folder: '/repo',
  });
  return planStack({ ...options, imageRecords, ...more });
}

const onOneNode = { placement: { constraints: ['node.hostname==swarm-1'] } };

describe('a database under another name', () => {
  const database = (image: string, volumes = ['data:/var/lib/postgresql/data']) => ({
    db: { image, environment: { POSTGRES_PASSWORD: 'x' }, volumes, deploy: onOneNode },
  });

  it('refuses the data of another major version, unless it upgrades them', async () => {
    const cluster = await swarmAfter(database('pgvector/pgvector:pg16'));
    const failuresOf = async (image: string) =>
      (await planStack({ ...stackOptions(database(image)), cluster })).failures?.length;

    expect(await failuresOf('pgvector/pgvector:pg17')).toBe(1);
    expect(await failuresOf('postgis/postgis:16-3.4')).toBe(0);
    expect(await failuresOf('pgautoupgrade/pgautoupgrade:17')).toBe(0);
  });

  it("refuses it in Bitnami's folder too", async () => {
    const bitnami = (tag: number) => database(`bitnamilegacy/postgresql:${tag}`, ['data:/bitnami/postgresql']);
    const { failures } = await planStack({ ...stackOptions(bitnami(16)), cluster: await swarmAfter(bitnami(15)) });
    expect(failures?.[0]?.evidence.join()).toContain('incompatible');
  });

  it('loses its data without a volume, if its Dockerfile shows what it is', async () => {
    const cluster = await swarmAfter(database('acme/store:1', []));
    const changed = { db: { ...database('acme/store:1', []).db, build: '.', hostname: 'new' } };
    const leftBy = async (Dockerfile: string) =>
      (await planBeside({ Dockerfile }, changed, { cluster })).leftData?.length;

    expect([await leftBy('FROM postgres:16'), await leftBy('FROM node:22')]).toEqual([1, 0]);
  });
});

it.each([
  ['20.0', 0],
  ['26.0', 1],
])('a health check with curl in Keycloak %s gives %i failures', async (tag, failures) => {
  const service = {
    image: `quay.io/keycloak/keycloak:${tag}`,
    command: 'start-dev',
    healthcheck: { test: 'curl -f localhost:8080' },
  };
  const plan = await planStack(stackOptions({ login: service }));

  expect(plan.failures).toHaveLength(failures);
  expect(plan.notChecked?.some(({ code }) => code === 'missing-program')).toBe(failures === 0);
});

it.each([
  ['RUN apk add git\nHEALTHCHECK CMD ["/usr/bin/curl", "localhost"]', true],
  ['HEALTHCHECK CMD pg_isready', true],
  ['RUN apk add postgresql-client\nHEALTHCHECK CMD pg_isready', false],
  ['RUN apk add --no-cache curl=8.5\nHEALTHCHECK CMD curl -f localhost', false],
  ['RUN ./setup.sh\nHEALTHCHECK CMD curl -f localhost', false],
  ['HEALTHCHECK CMD wget -q localhost', false],
  ['HEALTHCHECK CMD node health.js', false],
])('the health check after %j is doubted: %s', async (steps, isDoubted) => {
  const files = { 'api/Dockerfile': `FROM node:22-alpine\n${steps}` };
  const { doubts, failures } = await planBeside(files, { api: { image: 'acme/api:1', build: 'api' } });

  expect([failures, doubts.some((doubt) => doubt.includes('no step of api/Dockerfile'))]).toEqual([[], isDoubted]);
});

it('the Dockerfile’s own health check fails if no step can have installed its curl', async () => {
  const files = { 'api/Dockerfile': 'FROM node:22-alpine\nHEALTHCHECK CMD curl -f localhost || exit 1' };
  const plan = await planBeside(files, { api: { image: 'acme/api:1', build: 'api' } });

  expect(plan.warnings).toContainEqual(expect.objectContaining({ code: 'missing-program', level: 'failure' }));
});

describe('an own proxy', () => {
  const app = { image: 'traefik/whoami' };

  it.each([
    ['app', []],
    ['backend', ['shop_web']],
  ])('with the upstream %s in its copied file fails for %j', async (host, failing) => {
    const files = {
      Dockerfile: 'FROM nginx:1.27\nCOPY site.conf /etc/nginx/conf.d/default.conf',
      'site.conf': `server { listen 8080; location / { proxy_pass http://${host}; } }`,
    };
    const { failures } = await planBeside(files, { app, web: { image: 'acme/web:1', build: '.' } });
    expect(failures?.map(({ service }) => service)).toEqual(failing);
  });

  it('serves the labels, so that no other Traefik is assumed', async () => {
    const files = {
      Dockerfile: 'FROM traefik:v3.6\nCOPY traefik.yml /etc/traefik/',
      'traefik.yml': 'entryPoints: {web: {address: ":80"}}\nproviders: {swarm: {exposedByDefault: false}}',
    };
    const labels = ['enable=true', 'http.routers.a.rule=Host(`a.test`)', 'http.services.a.loadbalancer.server.port=80'];
    const edge = {
      image: 'acme/edge:1',
      build: '.',
      ports: ['80:80'],
      volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
    };
    const plan = await planBeside(files, {
      edge,
      app: { ...app, deploy: { labels: labels.map((label) => `traefik.${label}`) } },
    });

    expect(JSON.stringify(plan)).not.toContain('ordinary Traefik');
    expect(plan.connections?.map(({ result }) => result)).toEqual(['works', 'works']);
  });
});

it("a snapshot keeps the facts of the manager's images, without credentials", async () => {
  const swarm = await openSwarm('28', '- {name: acme/api, ports: [4000], environment: {DB_PASSWORD: hunter2-x9}}');
  await swarm.deploy({ api: { image: 'acme/api:1', deploy: onOneNode } });
  const snapshot = await readSnapshot(swarm.trial.client, true);

  const { images } = readClusterText(JSON.stringify(snapshot));
  expect(imageFacts('acme/api:1', withImageRecords(undefined, images)).ports).toEqual({
    value: [4000],
    source: { kind: 'manager' },
  });
  expect(JSON.stringify(images)).not.toContain('hunter2');

  expect(readClusterText(JSON.stringify({ ...snapshot, images: undefined })).images).toBeUndefined();
  expect(() => readClusterText(JSON.stringify({ ...snapshot, images: [{}] }))).toThrow('must be the facts of an image');
});
