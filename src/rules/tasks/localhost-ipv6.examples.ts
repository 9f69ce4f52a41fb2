import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';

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
