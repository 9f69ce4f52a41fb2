import { table } from '../testing/table';
import { largePackets } from './large-packets';
import { inProbe, onError } from './testing/finders';
import { swarmWith } from './testing/swarm';

export const tables = [
  table(
    onError(largePackets),
    [
      'an answer from another node stalls',
      swarmWith({ error: { answer: 'stalled', host: 'db' } }),
      /^possible.*"network":"back"/s,
    ],
    ['both tasks are on one node', { tasks: { db1: { node: 'one' } } }],
  ),
  table(
    inProbe(largePackets),
    ['the probe’s large packets get lost', { failure: 'large' }, /^failure.*below 1500.*mtu=1400/s],
    ['small ones get lost too', { failure: 'small' }],
    ['the network has its own MTU', { options: { 'com.docker.network.driver.mtu': '1450' } }, /below 1450.*mtu=1350/s],
    ['the probe has measured the path', { passingMtu: 1280 }, /passed the probe is 1280.*mtu=1280/s],
  ),
];
