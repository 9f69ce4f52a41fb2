import { expect, it } from 'vitest';
import { openSimulation } from '../../test/testing/simulation';
import type { ServiceSpec } from '../api';
import { causesOfError } from './codes';

const codesOf = (text: string) => causesOfError(text).map(({ code }) => code);

const spec = (Name: string, more: Partial<ServiceSpec> = {}, task = {}): ServiceSpec => ({
  Name,
  TaskTemplate: { ContainerSpec: { Image: 'nginx' }, ...task },
  ...more,
});

it('knows the errors with which the engine refuses a service or a network', async () => {
  const swarm = await openSimulation({ paused: true, config: { nodes: 1 } });
  const { services, networks } = swarm.client;
  const EndpointSpec = { Ports: [{ PublishedPort: 80, TargetPort: 80 }] };
  await networks.create({ Name: 'back', Driver: 'overlay' });
  await services.create(spec('web', { EndpointSpec }, { Networks: [{ Target: 'back' }] }));
  const { ID, Spec, Version } = await services.inspect('web');

  const attempts: Record<string, () => Promise<unknown>> = {
    'name-taken': () => services.create(spec('web')),
    'bad-name': () => services.create(spec('a b')),
    'port-conflict': () => services.create(spec('other', { EndpointSpec })),
    'dnsrr-ingress-port': () => services.create(spec('other', { EndpointSpec: { ...EndpointSpec, Mode: 'dnsrr' } })),
    'bad-constraint': () => services.create(spec('other', {}, { Placement: { Constraints: ['zone'] } })),
    'refused-service': () => services.create(spec('other', {}, { Resources: { Limits: { MemoryBytes: 5 } } })),
    'unknown-object': () => services.inspect('other'),
    'object-in-use': () => networks.remove('back'),
    'fixed-setting': () => services.update(ID, Version.Index, { ...Spec, Mode: { Global: {} } }),
    'concurrent-update': () => services.update(ID, Version.Index + 99, Spec),
  };
  for (const [code, attempt] of Object.entries(attempts)) {
    const error = await attempt().then(
      () => 'no error',
      ({ message }) => message,
    );
    expect(codesOf(error), error).toEqual([code]);
  }
});

it.each([
  ['task: non-zero exit (137): dockerexec: unhealthy container', ['unhealthy']],
  ['task: non-zero exit (1)', ['task-failed']],
  ['network "edge" is declared as external, but could not be found. You need to create', ['missing-object']],
  ['network shop not\n  manually attachable', ['not-attachable']],
  ['error="middleware \\"auth@file\\" does not exist"', ['traefik-name']],
  ['GET /favicon.ico 404 not found', []],
  ['the quick brown fox', []],
])('%j has the causes %j', (text, codes) => {
  expect(codesOf(text)).toEqual(codes);
});
