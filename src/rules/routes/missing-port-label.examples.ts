import type { Example } from '../check/testing/example';
import { services } from '../check/testing/example';
import { inProject } from '../syntax/testing/project';
import { table } from '../testing/table';
import { missingPortLabel } from './missing-port-label';
import { disable, enable, routedWith, rule, withFlags, withLabels, withServices } from './testing/traefik';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

export const examples: readonly Example[] = [
  {
    bad: behindTraefik('"traefik.http.routers.w.rule=Path(`/`)"'),
    marks: '"traefik.http.routers.w.rule=Path(`/`)"',
    fine: behindTraefik('"traefik.http.routers.w.rule=Path(`/`)", traefik.http.services.w.loadbalancer.server.port=80'),
  },
];

const port = 'traefik.http.services.web.loadbalancer.server';

export const tables = [
  table(
    inProject(missingPortLabel),
    ['a route has no port', routedWith([rule]), /^harm at traefik.*\(second choice\).*server.port=80\n/s],
    ['a label names the port', withLabels(rule, `${port}.port=80`)],
    ['a label names the server’s URL', withLabels(rule, `${port}.url=http://web`)],
    ['the labels define no router', withLabels(enable)],
    ['they turn the route off', withLabels(rule, disable)],
    ['Traefik doesn’t follow the swarm', withFlags('--providers.docker')],
    ['the route is Traefik’s own', withServices({ web: { deploy: undefined }, proxy: { deploy: { labels: [rule] } } })],
    [
      'the image’s port is known',
      withServices({ web: { image: 'grafana/grafana', expose: ['9000'] } }),
      'server.port=3000',
    ],
    ['the file names a port', withServices({ web: { expose: ['9000'] } }), 'server.port=9000'],
    ['the label is one of Traefik 1', withLabels('traefik.frontend.rule=Host:a.test'), 'NO FIX'],
  ),
];
