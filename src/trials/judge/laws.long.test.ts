// The laws of the judge, over the causes' own examples with two faults at a time.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Gate } from '../../problems/gate';
import type { Judgement } from '../../problems/judgement';
import { stops } from '../../problems/judgement';
import { identityOf } from '../../problems/problem';
import { loadExamples } from '../../rules/check/testing/all-examples';
import { causeOf, codesMeantBy } from '../../rules/codes';
import { planOf } from '../plan/verdict';
import { reportOfChange } from '../report/of-change';
import { reportOfFolder } from '../report/of-folder';
import { reportOfPlan } from '../report/of-plan';
import type { Report } from '../report/report';
import { checkChange, gateAt, judgementsIn, planAlone, planChange, stopping, swarmWith } from './testing/asking';

interface Fault {
  readonly code: string;
  readonly bad: string;
  readonly fine: string;
}

const faultsByCause = [...(await loadExamples())]
  .map(([cause, examples]) =>
    examples
      .filter(({ base, cluster, engine, dotEnv, files }) => !(base ?? cluster ?? engine ?? dotEnv ?? files))
      .map(({ bad, fine }): Fault => ({ code: cause.code, bad, fine })),
  )
  .filter((faults) => faults.length > 0);

/** Docker refuses a whole file for a fault in its form, and so shows no second one. */
const deployable = faultsByCause.filter(([first]) => !causeOf(first!)?.inRefusedFiles);
const stoppers = deployable.filter(([first]) => causeOf(first!)?.stopsTasks);

const web = (more: string) => `services:\n  web: {${more}}\n`;
const crash: Fault = {
  code: 'crash-loop',
  bad: web('image: nginx, command: [sh, -c, "exit 3"]'),
  fine: web('image: nginx'),
};

const anyOf = (groups: Fault[][]) => fc.constantFrom(...groups).chain((faults) => fc.constantFrom(...faults));
/** Most examples name their service `web`, so that the two faults often meet in one service. */
const twoFaults = fc.oneof(
  fc.tuple(fc.constant(crash), anyOf(stoppers)),
  fc.tuple(anyOf([...stoppers, [crash]]), anyOf(deployable)),
  fc.tuple(anyOf(deployable), anyOf(faultsByCause)),
);
const runs = Number(process.env.LAW_RUNS ?? 15);
const forPairs = (law: (first: Fault, second: Fault) => Promise<void>) =>
  fc.assert(
    fc.property(twoFaults, ([first, second]) => law(first, second)),
    { numRuns: runs, endOnFailure: true },
  );

/** A third file. It adds a service of its own, and gives the others a label that nothing reads. */
function otherFile(value: string, ...texts: string[]): string {
  const namesIn = (text: string) =>
    Object.keys(parse(text, { strict: false, uniqueKeys: false, merge: true })?.services ?? {});
  const labelled = texts.flatMap(namesIn).map((name) => [name, { deploy: { labels: { edit: value } } }]);
  const bystander = { image: 'alpine:3', command: ['sleep', value] };
  return JSON.stringify({ services: { ...Object.fromEntries(labelled), bystander } });
}

/** Notes come with the edit, and so does the doubt about the settings of each task that starts. */
const isOfFaults = ({ problem }: Judgement) =>
  problem.level !== 'note' && problem.code !== 'program-settings' && !problem.services?.includes('shop_bystander');

const describeAll = (judgements: readonly Judgement[]) =>
  judgements
    .filter((judgement) => isOfFaults(judgement) && judgement.age !== 'old')
    .map(({ problem, age, level }) => `${identityOf(problem)} ${age} ${level}`)
    .sort();

describe('with two faults', () => {
  it('plan --base stops what check --base stops', () =>
    forPairs(async (first, second) => {
      const sides = [
        [first.bad, second.fine],
        [first.bad, second.bad],
      ] as const;

      for (const [ofCheck, ofPlan] of [
        ['failure', 'harm'],
        ['warning', 'warning'],
      ] as const) {
        if (stopping(await checkChange(...sides, { gate: gateAt(ofCheck) })).length === 0) continue;
        expect(stopping(await planChange(...sides, { gate: gateAt(ofPlan) }))).not.toEqual([]);
      }
    }));

  it('an unrelated edit changes no age or level', () =>
    forPairs(async (first, second) => {
      const before = [first.bad, second.fine, otherFile('9000', first.bad)];
      const edited = (value: string) => [first.bad, second.bad, otherFile(value, first.bad)];
      const cluster = await swarmWith(before);

      const ways = [(value: string) => planChange(before, edited(value))];
      for (const ask of [...ways, ...(cluster ? [(value: string) => planAlone(edited(value), { cluster })] : [])]) {
        const alone = describeAll(judgementsIn(await ask('9000')));
        expect(describeAll(judgementsIn(await ask('9001')))).toEqual(alone);
      }
    }));

  it('accepting or ignoring one problem passes no other', () =>
    forPairs(async (first, second) => {
      const stoppingWith = async (texts: string[], accept: string[] = [], ignore: string[] = []) =>
        judgementsIn(await planAlone(texts, { gate: gateAt('harm', ...accept), ignore })).filter(stops);
      const codesIn = (all: Judgement[]) =>
        all.flatMap(({ problem, fileProblems = [] }) => [problem, ...fileProblems]).map(({ code }) => code);

      // The first fault's own problems are those that it has beside either form of the second file.
      const named = codesMeantBy(second.code);
      const both = await stoppingWith([first.bad, second.bad]);
      const own = codesIn(await stoppingWith([first.bad, second.fine])).filter((code) => codesIn(both).includes(code));
      if (own.length === 0 || own.some((code) => named.includes(code))) return;

      expect(await stoppingWith([first.bad, second.bad], [second.code])).not.toEqual([]);
      expect(await stoppingWith([first.bad, second.bad], [], [second.code])).not.toEqual([]);
    }));

  it('a commit and a swarm that runs it give a problem the same age and level, as far as both can know', () =>
    forPairs(async (first, second) => {
      const before = [first.bad, second.fine];
      const after = [first.bad, second.bad];
      const cluster = await swarmWith(before);
      if (!cluster) return;

      const ofCommit = judgementsIn(await planChange(before, after));
      const ofSwarm = judgementsIn(await planAlone(after, { cluster }));
      // A swarm that got example values doesn't run the commit.
      if (ofSwarm.some(({ problem }) => problem.code === 'emptied-value')) return;

      // A commit's nodes are invented, and its failing tasks may run on the real ones. Each node takes an address too.
      const isKnown = ({ problem, age, excuse }: Judgement) =>
        problem.level !== 'note' &&
        age !== 'unknown' &&
        problem.code !== 'subnet-too-small' &&
        !['invented-nodes', 'assumed-nodes', 'one-node', 'spare-node', 'unusable-mount'].includes(excuse ?? '') &&
        (problem.kind === 'file' || age === 'new');
      const keysOf = (all: Judgement[]) => new Set(all.map(({ problem }) => identityOf(problem)));
      const unknown = keysOf([...ofCommit, ...ofSwarm].filter((judgement) => !isKnown(judgement)));
      const shared = [...keysOf(ofCommit)].filter((key) => keysOf(ofSwarm).has(key) && !unknown.has(key));

      const describeShared = (all: Judgement[]) =>
        new Set(describeAll(all.filter(({ problem }) => shared.includes(identityOf(problem)))));
      expect(describeShared(ofSwarm)).toEqual(describeShared(ofCommit));
    }));

  it('the headline and the exit status agree', () =>
    forPairs(async (first, second) => {
      const texts = [first.bad, second.bad];
      const codes = judgementsIn(await planAlone(texts)).flatMap((one) => (stops(one) ? one.problem.code : []));

      for (const gate of [gateAt('failure'), gateAt('harm', ...codes), gateAt('warning')]) await expectAgreement(gate);

      async function expectAgreement(gate: Gate) {
        const alone = await planAlone(texts, { gate });
        const plans = alone.stacks.flatMap((stack) => planOf(stack) ?? []);
        const change = await planChange([first.bad, second.fine], texts, { gate });
        const changed = change.stacks.flatMap((stack) => planOf(stack) ?? []);

        const reports: [Report, readonly Judgement[]][] = [
          ...plans.map((plan): [Report, Judgement[]] => [reportOfPlan(plan), judgementsIn(alone)]),
          [reportOfFolder(plans, { skipped: { lines: [], stacks: 0 }, runningWithoutFile: [] }), judgementsIn(alone)],
          [reportOfChange(changed, change), judgementsIn(change)],
        ];
        for (const [{ verdict }, judgements] of reports) {
          const headline = verdict?.headline ?? '';
          const fails = judgements.some((one) => stops(one) && one.level === 'failure');
          expect(/^(?:the deployment|\d+) would (?:fail|be refused)/.test(headline), headline).toBe(fails);
          if (judgements.some(stops)) expect(headline).not.toMatch(/would work|nothing changes|^no service changes/);
        }
      }
    }));
});

const drawSome = (faults: Fault[]) =>
  process.env.LAW_RUNS ? faults.slice(0, 6) : fc.sample(fc.constantFrom(...faults), { numRuns: 1 });
const someOfEach = (await Promise.all(faultsByCause.map(drawSome))).flat();

it.each(someOfEach)('a swarm that runs with $code takes no problem in its files for new', async ({ bad }) => {
  const cluster = await swarmWith([bad, otherFile('9000')]);
  const analysis = cluster && (await planAlone([bad, otherFile('9001')], { cluster }));
  // The invented swarm may have fitted a service to its nodes, and a network without addresses doesn't show its subnet.
  const plan = analysis?.stacks[0]?.plan;
  const isFitted = plan?.services?.some(({ service, fields }) => service !== 'shop_bystander' && fields.length > 0);
  const judgements = !analysis || isFitted || plan?.pending.length ? [] : judgementsIn(analysis);

  const added = judgements.filter((one) => one.problem.kind === 'file' && isOfFaults(one) && one.age === 'new');
  expect(added.map(({ problem }) => problem.code)).toEqual([]);
});

it.each([
  ['the same value', '[PASSWORD="secret", LEVEL=info]', '[PASSWORD="secret", LEVEL=debug]', 'unknown'],
  ['another value', '[PASSWORD=secret, LEVEL=info]', '[PASSWORD="secret", LEVEL=info]', 'new'],
])('a swarm that runs with %s says whether a problem in its spelling is new', async (_, before, after, age) => {
  const stack = (variables: string) => [web(`image: nginx, environment: ${variables}`)];
  const judgements = judgementsIn(await planAlone(stack(after), { cluster: await swarmWith(stack(before)) }));

  expect(judgements.find(({ problem }) => problem.code === 'kept-quotes')?.age).toBe(age);
});
