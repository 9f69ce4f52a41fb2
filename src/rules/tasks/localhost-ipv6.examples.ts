import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { localhostIpv6 } from './localhost-ipv6';

const probed = (image: string, test: string, more = '') =>
  services(`web: {image: "${image}", healthcheck: {test: ${test}}${more}}`);

export const examples: readonly Example[] = [
  {
    bad: probed('node:22-alpine', '"wget -qO- http://localhost:3000/ || exit 1"'),
    marks: 'localhost',
    fine: probed('node:22-alpine', '"wget -qO- http://127.0.0.1:3000/ || exit 1"'),
  },
  {
    bad: probed('acme/app:1-alpine3.21', '[CMD, wget, --spider, "localhost:80"]'),
    marks: 'localhost',
    fine: probed('node:22', '[CMD, wget, --spider, "localhost:80"]'),
  },
  { bad: probed('caddy', 'wget localhost:2019'), marks: 'localhost', fine: probed('caddy', 'wget localhost') },
  { bad: probed('caddy', 'wget localhost:2019'), marks: 'localhost', fine: probed('caddy', 'curl localhost:2019') },
  ...['acme/nginx:1-alpine', 'nginx:1.16-alpine'].map((image) => ({
    bad: probed(image, 'wget localhost'),
    marks: 'localhost',
    fine: probed('nginx:1.27-alpine', 'wget localhost'),
  })),
  {
    bad: probed('alpine', 'wget localhost', ', environment: {HOST: 0.0.0.0}'),
    marks: 'localhost',
    fine: probed('alpine', 'wget localhost', ', environment: {HOST: "::"}'),
  },
  {
    bad: probed('alpine', 'wget localhost'),
    marks: 'localhost',
    fine: probed('alpine', 'wget localhost', ', sysctls: [net.ipv6.conf.all.disable_ipv6=1]'),
  },
];

const web = (more: object) => ({ stack: { services: { web: more } } });
const healthcheck = { test: 'wget -qO- http://localhost/' };

export const tables = [
  table(
    inFiles(localhostIpv6),
    [
      'Alpine’s wget asks localhost',
      web({ image: 'acme/app:1-alpine', healthcheck }),
      /^warning at localhost.*FIXED:.*127\.0\.0\.1/s,
    ],
    ['the engine is older than Docker 26', { engine: '20.10' }],
    ['the check is disabled', web({ healthcheck: { disable: true } })],
    ['the check uses curl', web({ healthcheck: { test: 'curl http://localhost/' } })],
    ['the image isn’t built on Alpine', web({ image: 'node:22' })],
    ['the container has no IPv6', web({ sysctls: { 'net.ipv6.conf.all.disable_ipv6': 1 } })],
    ['the server listens on IPv6', web({ environment: { HOST: '::' } })],
  ),
  table(
    inFiles(localhostIpv6),
    ['nginx can’t turn IPv6 on as another user', web({ image: 'nginx:1.27-alpine', user: '101', healthcheck }), 'note'],
    ['it starts as root', web({ user: undefined })],
    ['its files are read-only', web({ user: undefined, read_only: true }), 'note'],
    ['it has its own entrypoint', web({ user: undefined, entrypoint: 'nginx' }), 'note'],
    ['it is too old for the start script', web({ user: undefined, image: 'nginx:1.16-alpine' }), 'note'],
    ['it has its own site', web({ user: undefined, volumes: ['/srv/sites:/etc/nginx/conf.d'] }), 'warning'],
    ['the server is Caddy, which needs no script', web({ image: 'caddy' })],
    [
      'the check asks Caddy’s admin port',
      web({ image: 'caddy', healthcheck: { test: 'wget localhost:2019' } }),
      'note',
    ],
  ),
];
