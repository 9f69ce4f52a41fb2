// The law: in each era, the panel says what a program in the asking container gets.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { LabContainer } from '../../api';
import type { Era } from '../../simulation/network';
import { eras } from '../../simulation/network/eras/era';
import type { Answer } from './protocol';
import type { EraPanel } from './testing/containers';
import { images, nodes, openEra } from './testing/containers';

const names = ['web', 'db', 'cache', 'util', 'api', 'queue'];
const serviceNames = ['shop', 'tasks.shop'];
const otherNames = ['store', 'linked', 'box', 'pinned', 'localhost', 'www', 'www.example.test', 'nobody'];

const maybe = <T>(...values: T[]) => fc.subarray(values, { maxLength: 1 });
const container = fc.record({
  node: fc.constantFrom(...nodes),
  network: fc.constantFrom('multi', 'multi', 'multi', 'local', 'local', 'default'),
  image: fc.constantFrom(...images),
  hostname: fc.constantFrom(undefined, undefined, 'box'),
  aliases: maybe('store'),
  links: maybe('web:linked', 'db:linked'),
  search: maybe('example.test'),
  extraHosts: maybe('pinned:203.0.113.7', 'db:203.0.113.8'),
});
const event = fc.record({
  kind: fc.constantFrom('stop', 'restart', 'power cut', 'store down', 'connect', 'edit hosts'),
  index: fc.nat(names.length - 1),
});
const question = fc.record({
  index: fc.nat(20),
  name: fc.oneof(
    { weight: 4, arbitrary: fc.constantFrom(...names) },
    { weight: 1, arbitrary: fc.constantFrom(...names.flatMap((name) => [`${name}.multi`, name.toUpperCase()])) },
    { weight: 3, arbitrary: fc.constantFrom(...otherNames, ...serviceNames) },
  ),
});
const story = fc.record({
  containers: fc.array(container, { minLength: names.length, maxLength: names.length }),
  events: fc.array(event, { maxLength: 4 }),
  questions: fc.array(question, { minLength: 20, maxLength: 20 }),
});
type Story = typeof story extends fc.Arbitrary<infer Value> ? Value : never;

/** Lists the containers in which a program can start. Docker refuses that if a linked container has stopped. */
async function listAskers({ lab }: EraPanel): Promise<LabContainer[]> {
  const askers: LabContainer[] = [];
  for (const one of await lab.containers())
    if ((await lab.ask('POST', `/containers/${one.id}/exec`, { Cmd: ['true'] }, one.node)).status < 400)
      askers.push(one);
  return askers;
}

async function play(panel: EraPanel, era: Era, { containers, events }: Story): Promise<void> {
  const { lab } = panel;
  for (const [index, options] of containers.entries()) {
    const name = names[index]!;
    if (await panel.run(name, options)) continue;

    await lab.ask('DELETE', `/containers/${name}`, undefined, options.node);
    await panel.run(name, { ...options, links: [], aliases: [] });
  }
  if (era === '1.12') await panel.create('shop', 'multi', 2, {}, { Image: images[0], Args: ['sleep', '1000000'] });

  for (const { kind, index } of events) {
    const name = names[index]!;
    const { node } = containers[index]!;
    if (kind === 'stop' || kind === 'restart') await lab.askFor(30, 'POST', `/containers/${name}/${kind}`, node);
    if (kind === 'store down') await lab.ask('POST', '/lab/faults', { kind: 'key-value store down' });
    if (kind === 'connect') await lab.ask('POST', '/networks/local/connect', { Container: name }, node);
    if (kind === 'power cut' && node !== 'swarm-1') {
      for (const power of ['off', 'on']) await lab.must('POST', `/lab/nodes/${node}/power`, { power });
      await lab.run(60);
    }
    const running = (await listAskers(panel)).find((one) => one.name === name);
    if (kind === 'edit hosts' && running) await panel.shell(running, 'echo 203.0.113.9 nobody >> /etc/hosts');
  }
  await panel.settle(120_000);
}

const isInside = (address: string) => /^(10|172)\./.test(address);
const sorted = (addresses: readonly string[]) => [...new Set(addresses)].sort();

function readDig(text: string) {
  const records = [...text.matchAll(/^[^;].*\tA\t(\S+)$/gm)];
  return [/status: (\w+)/.exec(text)?.[1], ...sorted(records.map((match) => match[1]!))];
}

/** A name works if it has addresses, and those inside the cluster answer a ping. */
async function askPrograms({ shell }: EraPanel, asker: LabContainer, name: string) {
  const addresses = sorted((await shell(asker, `getent ahostsv4 ${name}`)).match(/^[\d.]+/gm) ?? []);
  const pings = addresses.filter(isInside).map((address) => `ping -c 1 ${address} || echo SILENT`);
  const isAnswered = pings.length === 0 || !(await shell(asker, pings.join('; '))).includes('SILENT');

  return {
    works: addresses.length > 0 && isAnswered,
    addresses,
    hasOwners: isAnswered,
    dig: readDig(await shell(asker, `dig ${name}`)),
  };
}

function readPanel({ finding, text }: Answer) {
  const inside = finding.targets.filter(({ address }) => isInside(address));
  return {
    works: finding.isGood,
    addresses: sorted(finding.targets.map(({ address }) => address)),
    hasOwners: inside.every(({ kind }) => ['container', 'task', 'vip'].includes(kind)),
    dig: readDig(text),
  };
}

it.each(eras)('TALK-3, TALK-4, TALK-5: in era %s, the DNS panel says what a program gets', async (era) => {
  const differences: string[] = [];
  const verdicts = new Set<boolean>();

  for (const told of await fc.sample(story, { numRuns: 12 })) {
    const panel = await openEra(era);
    await play(panel, era, told);
    const askers = await listAskers(panel);

    for (const { index, name } of told.questions) {
      const asker = askers[index % askers.length]!;
      const answer = (await panel.press('ask', name, { from: asker.id })).history[0]!;
      const said = JSON.stringify(readPanel(answer));
      const got = await askPrograms(panel, asker, name);

      verdicts.add(got.works);
      if (said !== JSON.stringify(got))
        differences.push(`${answer.finding.sentence} The panel: ${said}. ${asker.name}: ${JSON.stringify(got)}`);
      if (!got.works && answer.finding.causes.every(({ isNote }) => isNote))
        differences.push(`${answer.finding.sentence} The panel names no cause.`);
    }
    await panel.close();
  }

  expect(differences).toEqual([]);
  expect(verdicts.size).toBe(2);
});
