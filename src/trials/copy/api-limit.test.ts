import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { connections } from '../../program/simulations';
import { run } from '../../program/testing/run';
import { loweredApiOf } from './api-limit';

const stack = `services:
  proxy:
    image: traefik:v3.5
    command: [--providers.swarm, --providers.swarm.exposedbydefault=false, "--entrypoints.web.address=:80"]
    ports: ["80:80"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
  web:
    image: nginx:1.27
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=Host(\`web.test\`)
        - traefik.http.services.web.loadbalancer.server.port=80
`;

it.each([
  ['29.1.3', '1.24', 0],
  ['29.1.3', '1.44', 1],
  ['28.5.2', '1.24', 1],
])(
  'an old Traefik on a copy of engine %s with the oldest API %s, as Docker 29, gives %i',
  async (engine, minApiVersion, status) => {
    const cluster = JSON.stringify({ snapshot: 1, engine, minApiVersion, nodes: 1 });
    const folder = folderWith({ 'stack.yml': stack, 'cluster.json': cluster });

    const result = await run(connections, folder, '--engine', '29', '--cluster', path.join(folder, 'cluster.json'));

    expect(result.status, result.out + result.err).toBe(status);
  },
);

it.each(['1.44', '1.2', ''])('takes the oldest API %j of engine 29.1 for no lowered one', (minApiVersion) => {
  expect(loweredApiOf({ engine: '29.1.3', minApiVersion })).toBeUndefined();
});
