import { expect, it } from 'vitest';
import '../../test/shell-library.mjs';
import { planProbe } from '../diagnosis/probe/probe';
import '../imitations/guests/install';
import { LogReader } from '../observation/logs';
import { codesOf } from '../problems/problem';
import { nodeTimers as host } from '../simulation/engine/listeners/host-timers';
import { fullReport, readForReport } from '../trials/doctor/examine';
import { probeCopy } from '../trials/doctor/probe-copy';
import { listOpenServers, withListeners, withProbe } from '../trials/doctor/report';
import { asJudged } from '../trials/doctor/testing/problems';
import { firstUnmetExpectation } from '../trials/exercises/lesson/lesson-progress';
import { readLesson } from '../trials/exercises/lesson/read-lesson';
import { drawMystery, writeMystery } from '../views/course/mystery';
import { mysteryCauses } from '../views/course/mystery-causes';
import type { LessonBench } from './try-lesson';
import { runCommands, tryStep, withLessonBench } from './try-lesson';

const numbers = Array.from({ length: 100 }, (_, index) => index + 1);
const codes = Object.keys(mysteryCauses);
/** The managers can't see these causes, so the doctor needs its probe to confirm them. */
const needProbe = ['data-port-closed', 'esp-blocked', 'large-packets', 'gossip-port-closed'];

function readMystery(number: number) {
  const { lesson, problems } = readLesson(writeMystery(number));
  expect(problems).toEqual([]);
  return { lesson, step: lesson.steps[0]!, ...drawMystery(number) };
}

/** Returns those causes of mysteries that the doctor confirms. */
async function askDoctor({ client }: LessonBench, probedNetwork: string | undefined): Promise<string[]> {
  const swarm = await readForReport(client);
  const options = { host, readLogs: new LogReader(client).readAll };
  let report = await fullReport({ ...options, swarm });
  if (probedNetwork !== undefined) {
    const plan = planProbe(swarm, { network: probedNetwork, servers: listOpenServers(report) });
    const probed = await probeCopy({ plan, host, state: await client.lab.state() });
    report = withProbe(await fullReport({ ...options, swarm: withListeners(swarm, probed) }), probed);
  }

  const named = asJudged(report).problems.flatMap((problem) => [...codesOf(problem), problem.confirmed?.code]);
  return codes.filter((code) => named.includes(code));
}

it.each(numbers)(
  'in mystery %i, the request fails, the doctor names the cause, and the solution repairs it',
  async (number) => {
    const { lesson, step, site, code } = readMystery(number);

    await withLessonBench(lesson, undefined, async (bench) => {
      const ask = async (path: string) => (await bench.client.lab.http({ url: `http://swarm-1:8080${path}` })).status;
      expect(await ask('/'), code).toBe(200);

      // An ambiguous name lets some requests through, and the lesson mustn't take those for a repair.
      const statuses = [];
      for (let visit = 0; visit < (code === 'ambiguous-name' ? 20 : 2); visit++) {
        statuses.push(await ask(site.path), await ask(site.path));
        expect(await firstUnmetExpectation(bench.client, step.expectations), code).toBeDefined();
        await bench.machine.clock.sleep(6_000);
      }
      expect(statuses.filter((status) => status !== 200).length, code).toBeGreaterThanOrEqual(2);

      expect(await askDoctor(bench, needProbe.includes(code) ? site.network : undefined), code).toEqual([code]);
      expect(await tryStep(step, bench), code).toBeUndefined();
    });
  },
);

it('the first hundred numbers have each cause, and a number keeps its mystery', () => {
  const drawn = numbers.map((number) => drawMystery(number).code);
  expect(new Set(drawn)).toEqual(new Set(codes));
  expect(codes.length).toBeGreaterThanOrEqual(10);
  // The page opens this one for the old link to a lesson on that cause.
  expect(drawMystery(8).code).toBe('large-packets');
  expect(drawn.slice(0, 4)).toMatchInlineSnapshot(`
    [
      "esp-blocked",
      "unknown-name",
      "gossip-port-closed",
      "data-port-closed",
    ]
  `);
});

const findNumber = (code: string): number => numbers.find((number) => drawMystery(number).code === code)!;

it('another sound repair solves a mystery, and the removal of its client does not', async () => {
  const { lesson, step, site } = readMystery(findNumber('no-shared-network'));
  const { front, back, network, port, path } = site;

  await withLessonBench(lesson, undefined, async ({ client, machine }) => {
    await runCommands(`docker service update --network-add ${network} ${back}`, machine);
    await machine.clock.sleep(10_000);
    expect(await firstUnmetExpectation(client, step.expectations)).toBeUndefined();

    await runCommands(`docker service rm ${front}; docker service update --publish-add 8080:${port} ${back}`, machine);
    expect((await client.lab.http({ url: `http://swarm-1:8080${path}` })).status).toBe(200);
    expect(await firstUnmetExpectation(client, step.expectations)).toContain(`there is no service "${front}"`);
  });
});

it.each(codes)('the commands of the hint on %s run, and the visible text has none of the hints', async (code) => {
  const { lesson, step } = readMystery(findNumber(code));
  expect(step.hints).toHaveLength(3);
  for (const hint of step.hints) expect(lesson.introduction + step.text).not.toContain(hint);

  await withLessonBench(lesson, undefined, async ({ machine }) => {
    const { said } = await runCommands(step.hints[1]!.split(/```(?:sh)?/)[1]!, machine);
    expect(said).not.toMatch(/command not found|executable file not found|unknown flag|no such (service|container)/i);
  });
});
