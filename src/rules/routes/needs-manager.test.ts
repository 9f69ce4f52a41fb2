import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

const volumes = ['/var/run/docker.sock:/var/run/docker.sock'];
const traefik = { image: 'traefik:v3', command: ['--providers.swarm'] };
const messagesOf = (services: object, cluster?: object) =>
  problemsOf('needs-manager', { services }, cluster && { cluster }).map(({ message }) => message);

it('a proxy that lists services needs a manager, unless all nodes are managers', () => {
  const services = { proxy: { ...traefik, volumes } };

  expect(messagesOf(services)).toEqual([expect.stringContaining('On a worker it finds no services')]);
  expect(messagesOf(services, { nodes: [{ name: 'a', role: 'manager' }] })).toEqual([]);
});

it('a socket proxy needs a manager only if its client lists services', () => {
  const socket = { image: 'tecnativa/docker-socket-proxy', volumes };
  const proxy = { ...traefik, command: ['--providers.swarm.endpoint=tcp://socket:2375'] };
  const other = { image: 'shop', environment: { DOCKER_HOST: 'tcp://socket:2375' } };

  expect(messagesOf({ socket, proxy })).toEqual([expect.stringContaining('through "socket"')]);
  expect(messagesOf({ socket, other })).toEqual([]);
});
