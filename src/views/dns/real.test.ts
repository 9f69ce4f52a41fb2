import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { defaultProfile } from '../../api';
import { EngineClient } from '../../client/engine-client';
import { simulatedEngines } from '../../client/engines/simulated-engines';
import { lookUpInTasks } from '../../diagnosis/probe/ask';
import { whileTimePasses } from '../../diagnosis/probe/temporary';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { readCluster } from '../../stack/snapshot/read-swarm';
import { expectedAnswers } from '../../trials/doctor/expected';
import type { RealSwarm } from './real';
import type { Panel } from './testing/testbed';
import { openPanel } from './testing/testbed';

// The test's simulated swarm stands in for the real one.
let panel: Panel;
const copy = vi.fn<RealSwarm['expect']>(async (questions) =>
  expectedAnswers({ cluster: await readCluster(panel.client), profile: defaultProfile, host: nodeTimers, questions }),
);
const job = vi.fn<RealSwarm['ask']>();
beforeAll(async () => {
  panel = await openPanel();
  panel.place.real = { name: 'prod', expect: copy, ask: job };
});
afterAll(() => panel.close());

it("on a real swarm, the DNS panel predicts the answer with the swarm's addresses, and writes nothing", async () => {
  const before = await panel.client.lab.journal();
  const [answer] = (await panel.press('ask', 'web:80')).history;
  const { answers } = await panel.client.lab.lookUp({ from: 'client', name: 'web' });
  expect(answer).toMatchObject({ expectedOn: 'prod', finding: { targets: [{ address: answers[0]!.data }] } });
  expect(answer!.finding!.targets[0]!.behind).toHaveLength(3);
  expect(answer!.finding!.causes[0]?.text).toContain('No connection to web:80 was tested');
  expect(JSON.stringify(answer!.trace)).not.toContain('learned');
  expect(await panel.client.lab.journal()).toBe(before);
});

it('on a real swarm, the DNS panel says "Not checked" for an external name', async () => {
  const [answer] = (await panel.press('ask', 'docker.com')).history;
  expect(answer).toMatchObject({ outcome: 'unknown', text: '', finding: { targets: [] } });
  expect(answer!.finding!.causes[0]?.text).toMatch(/^Not checked/);
});

it.each([
  ['db', 'no shared network'],
  ['idle', 'no task'],
  ['api', 'another name'],
  ['docker.com', 'not checked'],
])('on a real swarm, the DNS history lists %s as "%s"', async (name, result) => {
  expect((await panel.press('ask', name)).history[0]!.result).toBe(result);
});

it('a DNS lookup from every service of a real swarm uses a single simulated copy', async () => {
  copy.mockClear();
  const { everywhere } = await panel.press('everywhere', 'db');
  expect(everywhere!.rows.filter(({ finding }) => finding.isGood)).toMatchObject([{ clients: [{ name: 'shop_db' }] }]);
  expect(copy).toHaveBeenCalledTimes(1);
});

it("the DNS panel compares a real swarm's answer with the predicted one", async () => {
  const all = (await panel.ask('tasks.web')).targets.map(({ address }) => address);
  const verdict = async (answers: string[]) => {
    job.mockResolvedValueOnce([{ rcode: 'NOERROR', answers, text: '' }]);
    return (await panel.press('askForReal', 'tasks.web')).history[0]?.real?.verdict.text;
  };
  expect(await verdict(all.reverse())).toBe('The real swarm’s DNS answer matches the simulated one.');
  expect(await verdict(all.slice(1))).toMatch(/differs/);
});

it('on a real swarm, Ask from Everywhere marks the answers of a node that is cut off from gossip', async () => {
  const { client, simulation } = panel;
  const engines = simulatedEngines(client, (node) => new EngineClient(simulation.transportFor(node)));
  const pause = (milliseconds: number) => client.lab.step({ milliseconds });
  const askEverywhere = async () => {
    job.mockImplementationOnce((questions) => whileTimePasses(lookUpInTasks(client, engines, questions), { pause }));
    return (await panel.press('everywhere', 'tasks.web')).everywhere!;
  };

  const sound = await askEverywhere();
  expect(sound.isReal).toBe(true);
  expect(sound.rows.map(({ result, differs }) => [result, differs]).sort()).toEqual([
    ['3 tasks', false],
    ['not found', false],
  ]);

  await client.lab.addFault({ kind: 'cut', node: 'swarm-3', plane: 'gossip' });
  await panel.settle(120_000);
  const { rows, causes } = await askEverywhere();
  const onThird = rows.find(({ differs, clients }) => differs && clients[0]?.nodes[0] === 'swarm-3');
  expect(onThird).toMatchObject({ result: '1 of 3 tasks', finding: { causes: [{ brief: 'no gossip' }] } });
  expect(causes.filter(({ advice }) => advice?.includes('is cut off from gossip'))).toMatchObject([
    { text: expect.stringMatching(/^The DNS answer on swarm-3 differs.* It lacks 10\.\S+ \(web\.\d on swarm-[12]\)/) },
  ]);
  expect(rows.filter(({ result }) => result === '2 of 3 tasks').map(({ differs }) => differs)).toEqual([true, true]);
});

it('Ask from Everywhere names a lookup that didn’t run, and doesn’t show the expected answer in its place', async () => {
  job.mockImplementationOnce(async (questions) => questions.map(() => new Error('no such image')));
  const { rows, causes } = (await panel.press('everywhere', 'web')).everywhere!;
  expect(rows).toEqual([]);
  expect(causes).toEqual([
    { text: expect.stringMatching(/^The lookup didn’t run in client on swarm-.*: no such image$/) },
  ]);
});

it('the DNS panel runs no job on a read-only swarm, and clears its history when the swarm changes', async () => {
  job.mockClear();
  panel.place.readOnly = true;
  await expect(panel.press('askForReal', 'web')).rejects.toThrow('read-only');
  expect((await panel.press('everywhere', 'web')).everywhere?.isReal).toBe(false);
  expect(job).not.toHaveBeenCalled();
  panel.place.real = undefined;
  expect((await panel.send({ kind: 'ready' })).history).toEqual([]);
});
