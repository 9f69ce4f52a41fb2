import { expect, it } from 'vitest';
import { readObservation } from '../../../diagnosis';
import { testSwarm } from '../../../diagnosis/testing/swarm';
import { english } from '../../../formats/message';
import { addressesOfTask } from '../../../observation/known';
import { readSymptom } from './read';
import { readSymptomIn, testCauses } from './test-causes';

it.each([
  ['dial tcp: lookup db on 127.0.0.11:53: no such host', { answer: 'unresolved', host: 'db' }],
  [
    'nginx: [emerg] host not found in upstream "db:80" in /etc/nginx/nginx.conf:3',
    { answer: 'unresolved', host: 'db' },
  ],
  ['ping: db: Name or service not known', { answer: 'unresolved', host: 'db' }],
  ['db.1.x.front [10.0.1.3] 80 (?) : Connection timed out', { answer: 'timeout', address: '10.0.1.3' }],
  ['Error: connect ECONNREFUSED ::1:5432', { answer: 'refused', host: 'localhost', port: 5432 }],
  [
    'connection to server at "db" (10.0.1.4), port 5432 failed: Connection refused',
    { answer: 'refused', host: 'db', address: '10.0.1.4', port: 5432 },
  ],
  [
    'read tcp 10.0.1.9:41234->10.0.1.4:6379: read: connection reset by peer',
    { answer: 'dropped', address: '10.0.1.4', port: 6379 },
  ],
  [
    'upstream timed out (110: Operation timed out) while connecting to upstream, client: 10.0.0.2, request: "GET /db:81 HTTP/1.1", upstream: "http://10.0.3.9:3000/"',
    { answer: 'timeout', address: '10.0.3.9', port: 3000 },
  ],
  [
    '10.0.0.2 - - [01/Jan/2027:00:00:00 +0000] "GET / HTTP/1.1" 504 15 "-" "-" 7 "web@swarm" "http://10.0.3.9:80" 30000ms',
    { answer: 'gateway-timeout', address: '10.0.3.9' },
  ],
  ['10.0.0.2 - - [01/Jan/2027:00:00:00 +0000] "GET /ECONNREFUSED HTTP/1.1" 404 15 "-" "-"', undefined],
  ['http: TLS handshake error from 10.0.0.2:51234: read: connection reset by peer', undefined],
  ['ERROR: canceling statement due to lock timeout', undefined],
])('reads %s', (line, symptom) => {
  expect(readSymptom(line, (word) => word === 'db')).toEqual(symptom);
});

it('asks who has the name or the address, and confirms only what that shows', async () => {
  const simulated = await testSwarm();
  await Promise.all(['front', 'back'].map((name) => simulated.network(name)));
  await simulated.create('app', { network: 'front', on: 'swarm-1' });
  await simulated.create('local', { network: 'front', on: 'swarm-1' });
  await simulated.create('remote', { task: { Networks: [{ Target: 'front' }, { Target: 'back' }] }, on: 'swarm-2' });
  await simulated.create('broker', {
    network: 'front',
    on: 'swarm-3',
    container: { Hostname: 'kafka-{{.Task.Slot}}' },
  });
  await simulated.network('open', undefined, { Attachable: true });
  await simulated.create('tool', { network: 'open' });
  await simulated.create('agent', { network: 'host' });
  await simulated.pass(1_200);
  const swarm = await readObservation(simulated.client);
  const find = (name: string) => swarm.services!.find(({ Spec }) => Spec.Name === name)!;

  function test(line: string, client = 'app'): string {
    const { confirmed, suspects, nextStep } = testCauses(readSymptomIn(line, swarm)!, find(client), swarm);
    if (nextStep) return english(nextStep);
    return confirmed ? `${confirmed.code}! ${english(confirmed.fix)}` : suspects.map(({ code }) => code).join(' ');
  }

  const [onFront, onBack] = ['front', 'back'].map((network) => {
    const task = swarm.tasks!.find(({ ServiceID }) => ServiceID === find('remote').ID)!;
    const NetworksAttachments = task.NetworksAttachments!.filter(({ Network }) => Network.Spec.Name === network);
    return addressesOfTask({ ...task, NetworksAttachments })[0];
  });
  expect(test(`dial tcp ${onBack}:80: i/o timeout`)).toMatch(/^wrong-network! .*network=front/);
  expect(test(`dial tcp ${onFront}:80: i/o timeout`)).toBe('data-port-closed checksum-offload large-packets');
  expect(test('dial tcp local:80: i/o timeout')).not.toContain('data-port-closed');
  expect(test('dial tcp 203.0.113.7:443: i/o timeout')).toBe('');

  expect(test('getaddrinfo ENOTFOUND remote')).toBe('gossip-port-closed');
  expect(test('getaddrinfo ENOTFOUND remote.front')).toBe('gossip-port-closed');
  expect(test('getaddrinfo ENOTFOUND local')).toContain('journalctl');
  expect(test('getaddrinfo ENOTFOUND remot')).toMatch(/^unknown-name! Did you mean remote/);
  expect(test('getaddrinfo ENOTFOUND kafka-1')).toBe('gossip-port-closed');
  expect(test('getaddrinfo ENOTFOUND mail')).toMatch(/^unknown-name!/);
  expect(test('getaddrinfo ENOTFOUND mail', 'tool')).toBe('unknown-name ignored-name');
  expect(test('getaddrinfo ENOTFOUND api.example.com')).toBe('outside-name-server unknown-name');
  expect(test('getaddrinfo ENOTFOUND agent')).toMatch(/^no-shared-network! Connect to the address of a node/);
  expect(test('getaddrinfo ENOTFOUND local', 'agent')).toMatch(/^no-shared-network! Publish a port of local/);

  expect(test('connect ECONNREFUSED local:8080')).toMatch(/^port-not-served! Use port 80/);
  expect(test('connect ECONNREFUSED local:80')).toMatch(/^no-ipvs /);
  expect(test('read tcp 10.0.9.9:41234->local:80: connection reset by peer')).toBe('idle-timeout');
  expect(test('read tcp 10.0.9.9:41234->tasks.local:80: connection reset by peer')).toContain('log of local');
});
