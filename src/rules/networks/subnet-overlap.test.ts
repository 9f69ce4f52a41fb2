import { expect, it } from 'vitest';
import { findingsOf, severitiesOf } from '../check/testing/findings';

const stackOn = (subnet: string) => ({
  services: { web: { image: 'nginx', networks: ['back'] } },
  networks: { back: { ipam: { config: [{ subnet }] } } },
});

it('the usual subnet of the ingress network gives only a warning, since the swarm may have another', () => {
  expect(severitiesOf('subnet-overlap', stackOn('10.0.0.0/24'))).toEqual(['warning']);
  expect(severitiesOf('subnet-overlap', stackOn('10.9.0.0/24'))).toEqual([]);
});

it.each(['bridge', 'macvlan'])('a node’s known %s network takes the place of the usual bridges', (Driver) => {
  const IPAM = { Config: [{ Subnet: '172.30.0.0/16' }] };
  const cluster = { networks: [{ Id: 'a', Name: 'office', Scope: 'local', Driver, IPAM }] };

  expect(findingsOf('subnet-overlap', stackOn('172.30.1.0/24'), { cluster })).toMatchObject([
    { message: expect.stringContaining('"office"') },
  ]);
  expect(findingsOf('subnet-overlap', stackOn('172.17.1.0/24'), { cluster })).toEqual([]);
  expect(findingsOf('subnet-overlap', stackOn('172.17.1.0/24'))).toHaveLength(1);
});
