import { expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';

it('the TCP router for every name ranks below all others, however short their rules are', async () => {
  const trial = await openSimulation({ paused: true, config: { nodes: 1 } });
  const { client } = trial;
  const socket = '/var/run/docker.sock';
  const Args = ['--providers.swarm', '--entrypoints.db.address=:5432', '--api.insecure'];
  await client.services.create({
    Name: 'proxy',
    Labels: {
      'traefik.tcp.routers.any.rule': 'HostSNI(`*`)',
      'traefik.tcp.routers.one.rule': 'ALPN(`h2`)',
      'traefik.tcp.services.db.loadbalancer.server.port': '5432',
    },
    TaskTemplate: {
      ContainerSpec: { Image: 'traefik:v3.6', Args, Mounts: [{ Type: 'bind', Source: socket, Target: socket }] },
    },
    EndpointSpec: { Ports: [{ TargetPort: 8080, PublishedPort: 8080 }] },
  });
  await trial.pass(60_000);

  const { body } = await client.lab.http({ url: 'http://swarm-1:8080/api/tcp/routers' });
  expect(JSON.parse(body ?? '')).toMatchObject([
    { name: 'any@swarm', priority: -1 },
    { name: 'one@swarm', priority: 10 },
  ]);
});
