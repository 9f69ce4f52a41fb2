import { expect, it } from 'vitest';
import type { NetworkResource } from '../../api';
import { english } from '../../formats/message';
import { loadStack } from '../../stack/compose/load';
import { problemsOnCopy } from '../testing/change-facts';
import { ignoredNetworkEdit } from './ignored-network-edit';

const deployed = {
  Name: 'shop_back',
  Driver: 'overlay',
  Internal: false,
  Attachable: false,
  IPAM: { Config: [{ Subnet: '10.9.0.0/24' }] },
  Labels: { 'com.docker.stack.namespace': 'shop' },
} as unknown as NetworkResource;

function ignoredIn(settings: string, present: Partial<NetworkResource> = {}, isTried = true) {
  const text = `services: {web: {image: nginx, networks: [back]}}\nnetworks: {back: {${settings}}}`;
  const loaded = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/repo', env: {} });
  const facts = { isTried, services: [], stack: 'shop', loaded, cluster: { networks: [{ ...deployed, ...present }] } };

  return problemsOnCopy(facts, ignoredNetworkEdit).map(({ message }) => english(message));
}

it('names only the settings that differ from the deployed network', () => {
  expect(ignoredIn('internal: true')).toEqual([expect.stringContaining('settings: internal: true.')]);
  expect(ignoredIn('ipam: {config: [{subnet: 10.8.0.0/24}]}')).toEqual([expect.stringContaining('subnet: 10.8')]);
  expect(ignoredIn('ipam: {config: [{subnet: 10.9.0.0/24}]}')).toEqual([]);
  expect(ignoredIn('', { Driver: '' })).toEqual([]);
});

it('says nothing about a deployment that Docker refuses', () => {
  expect(ignoredIn('internal: true', {}, false)).toEqual([]);
});
