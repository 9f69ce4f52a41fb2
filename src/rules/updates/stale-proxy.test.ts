import { expect, it } from 'vitest';
import type { ServiceFacts } from '../../diagnosis/testing/timeline';
import { image, serviceOf } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import type { ChangeFacts } from '../on-copy';
import { problemsOnCopy } from '../testing/change-facts';
import { staleProxy } from './stale-proxy';

function adviceFor(facts: ServiceFacts, refresh = 15_000, proxyImage = 'traefik:v3.5') {
  const rollout = { updates: [{}], lowest: 1, delays: { proxy: { service: 'proxy', refresh } } };
  const change = {
    isTried: true,
    services: [{ name: 'app', wanted: serviceOf('app', facts).Spec, running: [], rollout }],
    routed: new Set(['app']),
    written: new Map([['proxy', serviceOf('proxy', { task: image(proxyImage) })]]),
  };
  return problemsOnCopy(change as unknown as ChangeFacts, staleProxy)
    .map(({ message }) => english(message))
    .join();
}

const withoutVirtualIP = { EndpointSpec: { Mode: 'dnsrr' } } as const;
const startFirst = { ...withoutVirtualIP, UpdateConfig: { Parallelism: 1, Order: 'start-first' } } as const;

it('names the label for the virtual IP that this Traefik reads', () => {
  expect(adviceFor({})).toContain('traefik.swarm.lbswarm');
  expect(adviceFor({}, 15_000, 'traefik:v2.11')).toContain('traefik.docker.lbswarm');
  expect(adviceFor({}, 15_000, 'traefik:1.7')).toContain('traefik.backend.loadbalancer.swarm');
  expect(adviceFor({ Labels: { 'traefik.docker.network': 'edge' } })).toContain('traefik.docker.lbswarm');
});

it('advises a shorter refresh if the virtual IP can’t help, and the refresh can be shorter', () => {
  const Labels = { 'traefik.http.services.app.loadbalancer.sticky.cookie': 'true' };

  expect(adviceFor(withoutVirtualIP)).toContain('refreshSeconds');
  expect(adviceFor({ Labels })).toContain('refreshSeconds');
  expect(adviceFor(withoutVirtualIP, 1_000)).toMatch(/for up to 1s\.$/);
});

it('advises a longer grace period with start-first only if the present one is too short', () => {
  const patient = { ...startFirst, task: { ContainerSpec: { Image: 'app:2', StopGracePeriod: 30e9 } } };

  expect(adviceFor(startFirst)).toContain('set stop_grace_period to 25s');
  expect(adviceFor(startFirst, 5_000)).toContain('No request fails');
  expect(adviceFor(patient)).toContain('No request fails');
});
