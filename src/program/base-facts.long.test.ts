// biome-ignore-all lint/suspicious/noTemplateCurlyInString: workflows have variables of their own

// A fact in the repository makes a failure. Each of its near misses leaves a doubt at most.
import { describe, expect, it } from 'vitest';
import { makeChange } from './testing/change';

type Files = Record<string, string>;

const stack = (services: object, rest = {}) => JSON.stringify({ services, ...rest }).replaceAll('$', '$$$$');

async function expectPlan(before: Files, after: Files, expected: number, words: RegExp) {
  const { status, out } = await makeChange(before, after).plan('--fail-on', 'harm');

  expect(out).toMatch(words);
  expect(status, out).toBe(expected);
}

describe('a health check with curl, in an image whose base lacks it', () => {
  const doubt = /doesn’t know whether the health check/;
  const failure = /calls curl, so no task becomes healthy/;
  const healthcheck = { test: 'curl -f localhost:8000 || exit 1' };
  const unbuilt = { build: undefined };

  it.each<[string, string, object, Files, number, RegExp]>([
    ['libraries', 'RUN apt-get update && apt-get install -y gcc libpq-dev && pip install flask', {}, {}, 1, failure],
    [
      'a script that pushes it',
      '',
      unbuilt,
      { 'ship.sh': 'docker build -t acme/api . && docker push acme/api' },
      1,
      failure,
    ],
    ['a script that only builds it', '', unbuilt, { 'try.sh': 'docker build -t acme/api .' }, 0, doubt],
    ['curl itself', 'RUN apt-get install -y curl', {}, {}, 0, /^(?!.*missing-program)/s],
    ['a package that may bring it', 'RUN apt-get install -y azure-cli', {}, {}, 0, doubt],
    ['an unknown installer', 'RUN install-tools', {}, {}, 0, doubt],
    ['an installation at the start', '', { command: '/app/start.sh' }, {}, 0, doubt],
    ['a check that passes anyway', '', { healthcheck: { test: 'curl localhost; true' } }, {}, 0, doubt],
  ])('with %s', async (_, steps, more, files, expected, words) => {
    const api = { image: 'acme/api', build: '.', deploy: { replicas: 1 }, ...more };
    const Dockerfile = `FROM python:3.12-slim\n${steps}\nCMD ["python", "main.py"]\n`;
    const before = { ...files, Dockerfile, 'stack.yml': stack({ api: { ...api, healthcheck: undefined } }) };

    await expectPlan(before, { 'stack.yml': stack({ api: { healthcheck, ...api } }) }, expected, words);
  });
});

describe('a published port of Next.js’s standalone server', () => {
  const failure = /only at the address of its host name \$HOSTNAME.*HOSTNAME=0\.0\.0\.0/s;
  const sound = /^(?!.*its host name)/s;

  it.each<[string, string, string, object, number, RegExp]>([
    ['its defaults', '^15.1.0', '', {}, 1, failure],
    ['HOSTNAME in the image', '15.1.0', 'ENV HOSTNAME=0.0.0.0', {}, 0, sound],
    ['HOSTNAME in the service', '15.1.0', '', { environment: { HOSTNAME: '0.0.0.0' } }, 0, sound],
    ['HOSTNAME in the command', '15.1.0', '', { command: 'sh -c "HOSTNAME=:: node server.js"' }, 0, sound],
    ['a server of its own', '15.1.0', 'COPY server.js .', {}, 0, sound],
    ['version 12', '12.3.0', '', {}, 0, sound],
    ['an unknown version', 'catalog:', '', {}, 0, /would work/],
    ['a start script', '15.1.0', 'ENTRYPOINT ["./start.sh"]\nCMD ["node", "server.js"]', {}, 0, /would work/],
    ['an env file that Git ignores', '15.1.0', '', { env_file: 'front.env' }, 0, /would work/],
  ])('with %s', async (_, next, steps, more, expected, words) => {
    const front = { image: 'acme/front', build: '.', deploy: { replicas: 1 }, ...more };
    const before = {
      '.gitignore': '*.env\n',
      'package.json': JSON.stringify({ dependencies: { next } }),
      Dockerfile: `FROM node:22-alpine\nCOPY .next/standalone ./\nEXPOSE 3000\nCMD ["node", "server.js"]\n${steps}\n`,
      'stack.yml': stack({ front }),
    };

    await expectPlan(before, { 'stack.yml': stack({ front: { ...front, ports: ['80:3000'] } }) }, expected, words);
  });
});

describe('production and staging with one router’s name', () => {
  const networks = { edge: { external: true } };
  const site = (router: string, host: string) => {
    const labels = [
      `traefik.http.routers.${router}.rule=Host(\`${host}\`)`,
      `traefik.http.services.${router}.loadbalancer.server.port=80`,
    ];
    return stack({ web: { image: 'nginx:1.27', networks: ['edge'], deploy: { labels } } }, { networks });
  };
  const traefik = {
    image: 'traefik:v3.6',
    command: ['--providers.swarm', '--entrypoints.web.address=:80'],
    ports: ['80:80'],
    networks: ['edge'],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
    deploy: { placement: { constraints: ['node.role==manager'] } },
  };

  it.each([
    ['shop-$STAGE', 1, /drops the router "live".*shop-production_web, shop-staging_web/],
    ['shop', 0, /would work/],
  ])('if a script deploys them as %s', async (name, expected, words) => {
    const before = {
      'deploy.sh': `docker stack deploy -c proxy.yml proxy\ndocker stack deploy -c stack.$STAGE.yml ${name}\n`,
      'proxy.yml': stack({ traefik }, { networks }),
      'stack.production.yml': site('live', 'shop.test'),
      'stack.staging.yml': site('trial', 'staging.shop.test'),
    };

    await expectPlan(before, { 'stack.staging.yml': site('live', 'staging.shop.test') }, expected, words);
  });
});

it.each([
  ['backend', /api_app: new/],
  ['frontend-2', /web_app: image/],
])(
  'a stack with the tag %s takes the place of one with the tag frontend only if that is its program',
  async (tag, words) => {
    const app = (image: string) => stack({ app: { image, deploy: { replicas: 1 } } });
    const change = makeChange(
      { 'web/stack.yml': app('acme/shop:frontend') },
      { 'web/stack.yml': null, 'api/stack.yml': app(`acme/shop:${tag}`) },
    );

    expect((await change.plan()).out).toMatch(words);
  },
);

it.each([
  ['a program that we don’t list', 'nicolaka/netshoot', 'ssh far true', 0, /has the command ssh/],
  ['an option that we don’t imitate', 'debian:13', 'diff -y /etc/hosts /etc/hosts', 0, /the simulation lacks "diff/],
  ['a program that the image lacks', 'alpine:3.22', 'curl far', 1, /health check ends with 1/],
  ['a step that fails', 'nicolaka/netshoot', 'false', 1, /health check ends with 1/],
])('a health check that waits for a script with %s', async (_, image, step, expected, words) => {
  const watch = { image, command: ['sh', '-c', `${step} && touch /run/beat; sleep 1d`], deploy: { replicas: 1 } };
  const healthcheck = { test: 'test -f /run/beat', interval: '5s' };

  await expectPlan(
    { 'stack.yml': stack({ watch }) },
    { 'stack.yml': stack({ watch: { ...watch, healthcheck } }) },
    expected,
    words,
  );
});
