import type { NetworkResource } from '../../api';
import { loadStack } from '../../stack/compose/load';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { ignoredNetworkEdit } from './ignored-network-edit';

interface Input {
  readonly back: Record<string, unknown>;
  readonly deployed: Partial<NetworkResource>;
  readonly isTried: boolean;
}

function findEdits({ back, deployed, isTried }: Input): string[] {
  const text = JSON.stringify({ services: { web: { image: 'nginx', networks: ['back'] } }, networks: { back } });
  const loaded = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/repo', env: {} });
  const cluster = { networks: [deployed as NetworkResource] };
  return onCopy(ignoredNetworkEdit)({ isTried, services: [], stack: 'shop', loaded, cluster });
}

const deployed = {
  Name: 'shop_back',
  Driver: 'overlay',
  Internal: false,
  Attachable: false,
  IPAM: { Driver: 'default', Options: null, Config: [{ Subnet: '10.9.0.0/24' }] },
  Labels: { 'com.docker.stack.namespace': 'shop' },
};
const onSubnet = (subnet?: string) => ({ back: { internal: undefined, ipam: { config: [{ subnet }] } } });

export const tables = [
  table(
    findEdits,
    [
      'the file makes a deployed network internal',
      { back: { internal: true }, deployed, isTried: true },
      'settings: internal: true.',
    ],
    ['the network is internal already', { deployed: { Internal: true } }],
    ['it isn’t deployed yet', { deployed: { Name: 'shop_front' } }],
    ['it belongs to no stack', { deployed: { Labels: null } }],
    ['the swarm shows no driver for it', { deployed: { Driver: '', Internal: true } }],
    ['the file has another subnet', onSubnet('10.8.0.0/24'), 'settings: subnet: 10.8.0.0/24.'],
    ['it has the deployed subnet', onSubnet('10.9.0.0/24')],
    ['its entry has no subnet', onSubnet()],
    ['Docker refuses the file', { isTried: false }],
  ),
];
