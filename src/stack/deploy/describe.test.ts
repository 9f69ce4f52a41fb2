import { expect, it } from 'vitest';
import { loadStack } from '../compose/load';
import { descriptionsOf } from './describe';

function descriptionsIn(description: string) {
  const text = `services: {api: {image: acme/api, x-swarmscope: ${description}}, web: {image: nginx}}`;
  return descriptionsOf(loadStack({ files: [{ name: 'stack.yml', text }], folder: '/', env: {} }).config, 'shop');
}

it('only the services with a description of their image get one', () => {
  expect([...descriptionsIn('{ports: [3000]}')]).toEqual([['shop_api', '{"ports":[3000]}']]);
});

it('a mistake in a description names its service', () => {
  expect(() => descriptionsIn('{prots: [3000]}')).toThrow(/^service api: .*prots/);
});
