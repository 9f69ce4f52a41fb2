import { afterAll, beforeAll, expect, it } from 'vitest';
import { openSimulation } from '../../../test/testing/simulation';
import type { Service } from '../../api';
import { suggestSubnet } from '../../views/model/forms/checks';
import { rewordEngineError } from '../../views/model/forms/plain-words';
import type { Choice } from './service-choices';
import { choiceItems, predictEngineError } from './service-choices';
import { typedServices } from './typed-service';

const simulation = await openSimulation({ paused: true });
const { client } = simulation;
let services: readonly Service[];
const itemsOf = async (text: string) => {
  const choices = await typedServices(text, { client, folder: '/', readFile: async () => new Uint8Array() }, []);
  return choiceItems(choices, () => 'networks').map((item) => ({ ...item, choice: JSON.parse(item.value) as Choice }));
};
beforeAll(async () => {
  await client.services.create((await itemsOf('old nginx -p 81:80'))[0]!.choice.spec);
  await client.lab.step({ milliseconds: 1_000 });
  services = await client.services.list();
});
afterAll(() => simulation.close());

it.each(['', 'w', 'web nginx', 'util alpine', 'web nginx --endpoint-mode dnsrr -p 80:80'])(
  'for the input %j, the new-service list has More… as its second row, and a hint on every row',
  async (text) => {
    const items = await itemsOf(text);
    expect(items.map(({ choice }) => choice.wantsMore).indexOf(true)).toBe(1);
    expect(items[1]!.group).toBeUndefined();
    expect(items.filter(({ hint }) => !hint)).toEqual([]);
  },
);

it('the new-service list offers two fixes for dnsrr with an ingress port, and the engine accepts both', async () => {
  for (const [index, port] of [
    [0, 90],
    [2, 91],
  ] as const) {
    const { hint, choice } = (await itemsOf(`web${port} nginx --endpoint-mode dnsrr -p ${port}:80`))[index]!;
    expect(hint).toMatch(/^DNS round robin doesn’t work/);
    expect(choice.spec.EndpointSpec?.Mode).toBe(index === 0 ? 'vip' : 'dnsrr');
    await client.services.create(choice.spec);
  }
});

it("the new-service list offers to create only the networks that don't exist yet", async () => {
  await client.networks.create({ Name: 'front', Driver: 'overlay' });
  const [row] = await itemsOf('docker service create --network front --network name=back,alias=b nginx');
  expect(row).toMatchObject({ label: 'nginx · create the network back', choice: { missingNetworks: ['back'] } });
  expect((await itemsOf('web nginx --network front'))[0]).toMatchObject({ label: 'nginx', hint: 'networks' });
});

it.each([
  ['web nginx -p 81:80', 'old already publishes port 81'],
  ['OLD nginx', 'OLD exists already'],
  ['a.b nginx', 'Use letters, digits'],
  ['web', 'Add the image'],
  ['ngnix --replicas 2', 'Add the image'],
  ['web Nginx', 'isn’t a valid image name'],
  ['web nginx --limit-memory 512', 'at least 4 MiB'],
  ['web nginx --constraint node.role=worker', 'key==value'],
])('the new-service form rejects "%s" with the same explanation as for the engine\'s error', async (text, words) => {
  const { choice } = (await itemsOf(text))[0]!;
  expect(rewordEngineError(predictEngineError(choice, services)!)).toContain(words);
  const refusal = await client.services.create(choice.spec).then(String, (error: Error) => error.message);
  expect(rewordEngineError(refusal)).toContain(words);
});

it('the new-service form accepts valid ports, limits and constraints, as the engine does', async () => {
  const { choice } = (await itemsOf('udp nginx -p 81:80/udp --limit-memory 1g --constraint node.role==worker'))[0]!;
  expect(predictEngineError(choice, services)).toBeUndefined();
  await client.services.create(choice.spec);
});

it.each([
  ['10.0.3.0', '10.0.3.0/24'],
  ['10.0.3.0/', '10.0.3.0/24'],
  ['10.0.3.7/16', '10.0.0.0/16'],
  ['fd00:1::', 'fd00:1::/64'],
  ['10.0.3.0/24', undefined],
  ['FD00:0::/64', undefined],
  ['10.0.3', undefined],
  ['10.0.3.0/40', undefined],
  ['', undefined],
])('TALK-9: for the subnet input %j, the form suggests %s', (text, meant) => expect(suggestSubnet(text)).toBe(meant));
