import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { copiedRouter } from './copied-router';
import { disable, elsewhere, enable, onlyEnabled, swarmProvider, traefik, withServices } from './testing/traefik';

const labelled = (label: string, name = 'web') =>
  `${name}: {image: nginx, deploy: {labels: [${JSON.stringify(label)}]}}`;

const router = (name: string, host: string) => `traefik.http.routers.${name}.rule=Host(\`${host}\`)`;

export const examples: readonly Example[] = [
  {
    bad: services(labelled(router('web', 'a')), labelled(router('web', 'b'), 'blog')),
    marks: JSON.stringify(router('web', 'b')),
    fine: services(labelled(router('web', 'a')), labelled(router('blog', 'b'), 'blog')),
  },
];

const route = (host: string, name = 'web') => [
  `traefik.http.routers.${name}.rule=Host(\`${host}\`)`,
  `traefik.http.routers.${name}.service=${name}`,
  `traefik.http.services.${name}.loadbalancer.server.port=80`,
];
const site = (labels: string[]) => ({ image: 'nginx', networks: ['edge'], deploy: { labels } });
const networks = { edge: { external: true }, far: { external: true } };
const proxy = (flag: string) => traefik('v3.6', { command: [flag], networks: ['edge'] });
const original = { services: { web: site(route('a')) }, networks };

export const tables = [
  table(
    inProject(copiedRouter),
    [
      'two services of a stack have one router with different rules',
      withServices({ blog: site(route('b')), web: site(route('a')) }, { networks }),
      /^harm at \S+`b`\): "web" has .*routers.blog.rule.*routers.blog.service=blog.*services.blog.*routers.web.rule=Host\(`a`/s,
    ],
    ['both have one rule', withServices({ blog: site(route('a')) })],
    ['they share no network', withServices({ blog: elsewhere })],
    [
      'they share a network of an unnamed stack',
      { ...withServices({ blog: { networks: undefined }, web: { networks: undefined } }), isUnnamed: true },
      'harm at',
    ],
    ['one is disabled', withServices({ web: site([...route('a'), disable]) })],
    ['one is scaled to 0', withServices({ web: { deploy: { replicas: 0 } } })],
    ['the proxy skips the original', withServices({ blog: site([...route('b'), enable]), proxy: proxy(onlyEnabled) })],
    ['the proxy skips the copy', withServices({ web: site([...route('a'), enable]), proxy: proxy(onlyEnabled) })],
    ['there are two proxies', withServices({ one: proxy(swarmProvider), two: proxy(swarmProvider) })],
    ['the names are variables', withServices({ web: site(route('a', '$A')), blog: site(route('b', '$B')) })],
    ['one is for TCP', withServices({ blog: site(['traefik.tcp.routers.web.rule=HostSNI(`b`)']) })],
    [
      'the copy’s labels are in two files',
      { override: { services: { blog: { deploy: { labels: ['traefik.http.routers.web.tls=true'] } } } } },
      'NO FIX',
    ],
  ),
  table(
    inProject(copiedRouter),
    [
      'another stack has the router',
      { ...withServices({ blog: site(route('b')) }, { networks }), beside: [original] },
      /^harm .*: "other0_web" has .*routers.blog.rule/s,
    ],
    [
      'that stack only overrides the same file',
      { beside: [], variant: { services: { blog: { deploy: { replicas: 0 } }, ...original.services } } },
    ],
    ['its network has the same key, but is its own', { beside: [{ ...original, networks: { edge: {} } }] }],
    [
      'the service’s name is taken too',
      { beside: [original, { services: { news: site(route('c', 'blog')) }, networks }] },
      'routers.shop_blog.rule',
    ],
  ),
];
