import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject, web } from '../syntax/testing/project';
import { table } from '../testing/table';
import { hiddenClient } from './hidden-client';
import { routedWith, swarmProvider, withFlags, withLabels, withProxy } from './testing/traefik';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

const allowList = 'traefik.http.middlewares.a.ipallowlist.sourcerange=192.0.2.0/24';

const published = (port: string) => behindTraefik(allowList).replace('command:', `ports: [${port}], command:`);

const withNginx = (file: string) =>
  services(
    `web: {image: nginx, ports: ["80:80"], volumes: ["./${file}.conf:/etc/nginx/nginx.conf"]}`,
    'api: {image: x}',
  );

const files = {
  '/stack/plain/traefik.yml': btoa('providers:\n  swarm:\n    # network: s_default\n    network: ""\n'),
  '/stack/named/traefik.yml': btoa('providers:\r\n  swarm:\r\n    network: s_default\r\n'),
  '/stack/named/own.toml': btoa('[providers.swarm]\nnetwork = "s_default"\n'),
  '/stack/tasks.conf': btoa('allow 192.0.2.1; proxy_pass http://tasks.api:80;'),
  '/stack/both.conf': btoa('proxy_pass http://api/a; set $to "http://api:80"; proxy_pass $to$request_uri;'),
  '/stack/apart.conf': btoa(
    'proxy_pass http://api; set $to api; proxy_pass http://$to:81; set $to other; proxy_pass http://$to;',
  ),
  '/stack/vip.conf': btoa('allow 127.0.0.1; proxy_pass http://api; server tasks.api resolve; # server tasks.api;'),
};

export const examples: readonly Example[] = [
  { bad: published('"80:80"'), marks: allowList, fine: published('{target: 80, published: 80, mode: host}') },
  { files, bad: withNginx('tasks'), marks: 'ports', fine: withNginx('vip') },
];

const nginx = (text: string) => ({ files: { 'site.conf': text } });
const hostPort = { ports: [{ target: 80, published: 80, mode: 'host' }] };

export const tables = [
  table(
    inProject(hiddenClient),
    [
      'Traefik has an allow list behind the routing mesh',
      routedWith([allowList], { ports: ['80:80'] }),
      'warning at traefik.http',
    ],
    ['its port is in host mode', withProxy(hostPort)],
    [
      'the PROXY protocol brings the client’s address',
      withFlags(swarmProvider, '--entrypoints.web.proxyprotocol.insecure'),
    ],
    ['a forwarded header does', withLabels(allowList, 'traefik.http.middlewares.a.ipallowlist.ipstrategy.depth=1')],
  ),
  table(
    inProject(hiddenClient),
    [
      'nginx has an allow list behind the routing mesh',
      {
        ...web({ image: 'nginx', ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/nginx.conf'] }),
        ...nginx('allow 192.0.2.1;'),
      },
      'warning at ports',
    ],
    ['its port is in host mode', web(hostPort)],
    ['a header brings the client’s address', nginx('allow 192.0.2.1; real_ip_header X-Forwarded-For;')],
  ),
];
