import type { Example } from '../check/testing/example';
import { service, services } from '../check/testing/example';
import { db, stackWith, traefik, web } from '../names/testing/stacks';
import { onError } from '../networks/testing/finders';
import { swarmWith } from '../networks/testing/swarm';
import { inFiles } from '../testing/finders';
import { table } from '../testing/table';
import { portNotServed } from './port-not-served';

const behindTraefik = (labels: string, more = '') =>
  services(
    'proxy: {image: "traefik:v3", command: --providers.swarm, deploy: {placement: {constraints: [node.role == manager]}}}',
    `web: {image: nginx, deploy: {labels: [${labels}]}${more}}`,
  );

export const examples: readonly Example[] = [
  {
    bad: service('ports: ["8080:8080"]'),
    marks: '"8080:8080"',
    fine: service('ports: ["8080:8080"], volumes: ["./a:/etc/nginx/conf.d"]'),
  },
  {
    bad: behindTraefik('traefik.frontend.rule=Path:/, traefik.port=8080'),
    marks: '8080',
    fine: behindTraefik('traefik.frontend.rule=Path:/, traefik.port=80'),
  },
  {
    bad: services('web: {image: x, environment: {API: "http://api:81/"}}', 'api: {image: x, expose: [80]}'),
    marks: '81',
    fine: services('web: {image: x, environment: {API: "http://api:81/"}}', 'api: {image: x, ports: ["80:80"]}'),
  },
  {
    bad: services('web: {image: x, environment: {API: "http://api:8080/"}}', 'api: {image: x, ports: ["8080:3000"]}'),
    marks: '8080',
    fine: services('web: {image: x, environment: {API: "http://api:3000/"}}', 'api: {image: x, ports: ["8080:3000"]}'),
  },
  {
    bad: services('web: {image: x, environment: {DB: "postgres://db:3306/x"}}', 'db: {image: "postgres:16"}'),
    marks: '3306',
    fine: services(
      'web: {image: x, environment: {DB: "postgres://db:3306/x"}}',
      'db: {image: "postgres:16", command: -p 3306}',
    ),
  },
];

const calling = (API_URL: string, api: object = {}) => stackWith({ web: { environment: { API_URL } }, api });
const exposing = { image: 'acme/api', expose: [3000] };
const server = 'traefik.http.services.web.loadbalancer.server';
const labelled = (labels: object, more: object = {}) => web({ deploy: { labels }, ...more });
const withoutFix = /^harm[^\n]*$/;

const socket = (port: number, more: object = {}) => ({ port, isLoopback: false, isUdp: false, ...more });
const probed = (...sockets: ReturnType<typeof socket>[]) => ({ observed: { listeners: new Map([['db', sockets]]) } });
const ownImage = { container: { Image: 'acme/db' } };

export const tables = [
  table(
    inFiles(portNotServed),
    [
      'a published port leads to a port that the image doesn’t have',
      db({ image: 'postgres:17', ports: ['5433:5433'] }),
      'harm at 5433:5433',
    ],
    ['it leads to the image’s port', db({ ports: ['5433:5432'] })],
    ['another published port does', db({ ports: ['5433:5433', '5432:5432'] }), 'warning at 5433:5433'],
    ['the port is for UDP', db({ ports: ['5433:5433/udp'] })],
    ['the image is unknown', db({ image: 'acme/db' })],
    ['a variable sets that port', db({ environment: { PGPORT: 5433 } })],
    ['an env file may set it', db({ env_file: 'db.env' })],
    ['an unset variable may set it', db({ command: '$START' })],
    ['the target is a text, for which Docker refuses the file', db({ ports: [{ published: 5433, target: '5432' }] })],
    ['an unset variable is the target', db({ ports: [{ published: 5433, target: '$PORT' }] })],
  ),
  table(
    inFiles(portNotServed),
    [
      'a service calls a port that the other’s image doesn’t have',
      stackWith({ web: { image: 'shop', environment: { API_URL: 'http://api:8443' } }, api: { image: 'nginx' } }),
      /^harm at 8443.*Its image listens on 80.*http:\/\/api:80\n/s,
    ],
    ['it calls the image’s port', calling('http://api:80')],
    ['it names no port', calling('http://api')],
    ['the fix would send TLS to a plain port', calling('https://api:8443'), withoutFix],
    [
      'it calls the published port',
      calling('https://api:8443', { ports: ['8443:80'] }),
      /is the published port.*https:\/\/api:80\n/s,
    ],
    ['only expose shows the server’s port', stackWith({ api: exposing }), /^warning.*the right port is 3000/],
    [
      'the server’s own env file has that port',
      {
        ...stackWith({ web: undefined, api: { env_file: 'api.env' } }),
        files: { 'api.env': 'SELF_URL=http://api:8443' },
      },
    ],
    [
      'the server names itself with that port',
      stackWith({ web: undefined, api: { environment: { SELF_URL: 'http://api:8443' } } }),
    ],
  ),
  table(
    inFiles(portNotServed),
    [
      'Traefik’s label has a port that the image doesn’t have',
      stackWith({
        proxy: traefik,
        web: {
          image: 'nginx',
          deploy: { labels: { 'traefik.http.routers.web.rule': 'Path(`/`)', [`${server}.port`]: '8443' } },
        },
      }),
      /^harm at 8443.*Its image listens on 80.*FIXED/s,
    ],
    ['it has the image’s port', labelled({ [`${server}.port`]: '80' })],
    ['no label has a port', labelled({ [`${server}.port`]: undefined })],
    ['an unset variable holds it', labelled({ [`${server}.port`]: '$PORT' })],
    ['only expose shows the server’s port', web(exposing), /^warning.*the right port is 3000/],
    ['the fix would send TLS to a plain port', labelled({ [`${server}.scheme`]: 'https' }), withoutFix],
    ['the label has the published port', labelled({ [`${server}.scheme`]: 'https' }, { ports: ['8443:80'] }), 'FIXED'],
    [
      'the router leads to another provider’s service',
      labelled({ 'traefik.http.routers.web.service': 'api@internal' }),
      /^warning/,
    ],
    ['the router names its own service', labelled({ 'traefik.http.routers.web.service': 'web' }), /^harm/],
  ),
  table(
    onError(portNotServed),
    [
      'a server refuses a port that its image doesn’t have',
      swarmWith({
        services: { db: { container: { Image: 'postgres:17' } } },
        error: { answer: 'refused', host: 'db', port: 3306 },
      }),
      /^confirmed.*listens on 5432/,
    ],
    ['the server has no task', { tasks: { db1: undefined } }],
    ['the host is outside the swarm', { error: { host: 'db.example.com' } }],
    ['the error names no port', { error: { port: undefined } }, /^possible.*netstat/],
    ['two services have the name', { services: { spare: { networks: { back: ['db'] } } } }, /^possible/],
    ['the port is the image’s', { error: { port: 5432 } }, /^unlikely/],
    ['the image is unknown', { services: { db: ownImage } }, /^possible/],
    [
      'the port is an unknown image’s published one',
      { services: { db: { ...ownImage, EndpointSpec: { Ports: [{ PublishedPort: 3306, TargetPort: 3000 }] } } } },
      /^likely/,
    ],
    ['a probe has found the port open', probed(socket(3306))],
    ['it has found the port at the loopback address', probed(socket(3306, { isLoopback: true }))],
    [
      'it has found another port',
      probed(socket(5433), socket(9000, { isLoopback: true }), socket(53, { isUdp: true })),
      /listens on 5433\.\nFIX: Use port 5433,/,
    ],
    ['it has found no port', probed(), /listens on no port.*\nFIX: Let db listen on port 3306/],
    [
      'it has found an unknown image’s port open for UDP',
      { ...probed(socket(3306, { isUdp: true })), services: { db: ownImage } },
      /^possible/,
    ],
    [
      'it has found no port of an unknown image that has just started',
      { ...probed(), services: { db: ownImage }, tasks: { db1: { age: 10 } } },
      /^possible/,
    ],
  ),
];
