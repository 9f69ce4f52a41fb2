import { describe, expect, it } from 'vitest';
import type { NetworkResource, Service } from '../../../api';
import { commonNetwork, newServices } from './new-service';

const service = (Name: string, Image: string, ...networks: string[]) =>
  ({
    Spec: { Name, TaskTemplate: { ContainerSpec: { Image }, Networks: networks.map((Target) => ({ Target })) } },
  }) as unknown as Service;
const network = (Name: string, Created: string) => ({ Id: `id-${Name}`, Name, Created }) as NetworkResource;

describe('a new service from typed text', () => {
  const first = (text: string, services: Service[] = []) => {
    const [{ name, image, args }] = newServices(text, services) as [{ name: string; image: string; args: string[] }];
    return [name, image, ...args].join(' ');
  };

  it.each([
    ['', 'nginx nginx'],
    ['postgres', 'postgres postgres'],
    ['mysql ', 'mysql mysql'],
    ['db postgress', 'db postgress'],
    ['web my/image:2', 'web my/image:2'],
    ['util alpine sleep "1 d"', 'util alpine sleep 1 d'],
    ['registry.local:5000/team/shop-api:1.2', 'shop-api registry.local:5000/team/shop-api:1.2'],
  ])('the input "%s" creates a service with the name, image and arguments "%s"', (text, made) =>
    expect(first(text)).toBe(made),
  );

  it('the new-service form picks an unused name, and offers the images that are already running', () => {
    const services = [service('nginx', 'nginx:latest@sha256:1'), service('shop', 'shop:3@sha256:2')];
    expect(first('', services)).toBe('nginx-2 nginx');
    expect(newServices('', services).map(({ image }) => image)).toContain('shop:3');
  });

  it.each([
    ['web', 'nginx'],
    ['postgress', 'postgres'],
    ['Postgres', 'postgres'],
    ['prometheus', 'prom/prometheus'],
  ])('the unknown word "%s" gets no image unless the user chooses one, such as %s', (word, offer) => {
    expect(newServices(word, []).slice(0, 2)).toMatchObject([
      { name: word, image: '' },
      { name: word, image: offer },
    ]);
  });

  it('an image that runs in the swarm is known, and a taken name gets a number', () => {
    expect(first('shop', [service('shop', 'shop:latest@sha256:1')])).toBe('shop-2 shop');
  });

  it('the new-service form offers nothing while a quote is unclosed', () =>
    expect(newServices('a alpine "x', [])).toEqual([]));
});

it('the default network is the one with the most services, or else the newest', () => {
  const networks = [network('old', '2026-01-01'), network('new', '2026-02-01')];
  expect(commonNetwork(networks, [])?.Name).toBe('new');
  expect(commonNetwork(networks, [service('a', 'x', 'id-old'), service('b', 'x')])?.Name).toBe('old');
  expect(commonNetwork([], [])).toBeUndefined();
});
