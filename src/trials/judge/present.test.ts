import { describe, expect, it } from 'vitest';
import { english, say } from '../../formats/message';
import type { Problem } from '../../problems/problem';
import { refusalProblem } from '../../rules/syntax/refused';
import type { Plan } from '../plan/plan';
import { broken, doubt, line, linesOf, rollout } from '../report/testing/plans';
import type { Facts } from './facts';
import { judge } from './judge';
import { presentFileProblems, presentPlan } from './present';
import { crash, dataLoss, failedLookup, fileProblem, missingNetwork, ofDb, plan, side } from './testing/problems';

function present(problems: Problem[], more: Partial<Plan> = {}, facts: Facts = {}) {
  const tried = { ...plan, ...more };
  return presentPlan(tried, judge(problems, { plan: tried, ...facts }));
}

const presentFirst = (...args: Parameters<typeof present>) => present(...args).judgements[0]!.problem;
const fixedBy = (title: string) => ({ fixes: [{ title: say('{0}', title), steps: [] }] });
const refusal = refusalProblem('No.');

describe('check', () => {
  const error = fileProblem('bad-image');

  it('prints only the listed problems of the files', () => {
    const silenced = fileProblem('no-image');
    expect(presentFileProblems(judge([crash(), silenced, error], { silenced: new Set([silenced]) }))).toEqual([error]);
  });

  it('prints an error of an unsure file as a warning', () => {
    expect(presentFileProblems(judge([error], { isUnsure: true }))).toEqual([{ ...error, severity: 'warning' }]);
  });
});

describe('a plan', () => {
  const refused = { refusal: 'No.', refusalNotes: ['A network was created.'] };
  const waiting = (service: string) => ({ service, slot: 1, state: 'pending', message: '', remedies: [] });
  const stuck = {
    pending: [waiting('shop_db'), waiting('shop_web')],
    rollouts: [rollout('shop_db', [0, 0, 0]), rollout('shop_web', [1, 0, 0])],
  };
  const nothingNew = { earlier: side('base', []) };

  it('keeps a new refusal', () => {
    const shown = present([refusal], refused, nothingNew);

    expect(shown).toMatchObject(refused);
    expect(shown.isUntried).toBeUndefined();
  });

  it('counts as untried if Docker refuses the base too', () => {
    const shown = present([refusal], refused, { earlier: side('base', [], { isStillRefused: true }) });
    expect([shown.isUntried, shown.refusal, shown.refusalNotes]).toEqual([true, undefined, undefined]);
  });

  it('drops the tasks of a service that fails in the base too, and keeps those of a new failure', () => {
    const added = crash({ services: ['shop_web'] });
    const shown = present([crash(), added], stuck, { earlier: side('base', [added]) });

    expect(shown.pending.map(({ service }) => service)).toEqual(['shop_web']);
    expect(shown.rollouts.map(({ service }) => service)).toEqual(['shop_web']);
    expect(shown.settledAt).toBeUndefined();
  });

  it('counts as settled if all its failures are old', () => {
    expect(present([crash()], {}, nothingNew).settledAt).toBe(0);
    expect(present([crash()], { settledAt: 500 }, nothingNew).settledAt).toBe(500);
  });

  it('stays unsettled if it has no failure to excuse', () => {
    expect(present([], stuck, nothingNew).settledAt).toBeUndefined();
  });
});

describe('the line of a problem', () => {
  const lines = linesOf({ shop_db: 3 }, [broken('shop_db', 'cache')]);

  it.each<[string, number | undefined, Problem]>([
    ['a refusal', 1, refusal],
    ['a failure', 3, crash()],
    ['a doubt', 3, { ...doubt('program-settings', 'Who knows?'), ...ofDb }],
    ['a general limit', undefined, { ...doubt('program-settings', 'Who knows?', 'standing'), ...ofDb }],
    ['a broken connection', 4, failedLookup()],
    ['a broken connection that the files don’t declare', undefined, failedLookup({ host: 'queue' })],
  ])('for %s is %s', (_, number, problem) => {
    expect(presentFirst([problem], lines).places).toEqual(number && [line(number)]);
  });
});

describe('an excused loss of data', () => {
  const moved = dataLoss({ move: { from: [], to: ['node.labels.disk == ssd'] } });

  it('is worded without the nodes if they are invented', () => {
    const shown = presentFirst([moved], {}, { earlier: side('base', [], { hasInventedNodes: true }) });

    expect(shown.clause).toBe('data may stay behind');
    expect(english(shown.message)).toMatch(/^Swarmscope doesn’t know which node has the data of shop_db/);
    expect(presentFirst([moved])).toMatchObject({ clause: 'data stays behind', message: moved.message });
  });

  it('is worded as possible if the base couldn’t use the mount', () => {
    const earlier = side('base', [], { gone: [fileProblem('moved-data')] });
    expect(presentFirst([moved], {}, { earlier }).clause).toBe('data may stay behind');
  });
});

describe('an effect with a cause in the files', () => {
  const unplaced = crash({ symptom: 'no-node', evidence: [say('{0}', 'no suitable node')] });
  const constraint = fileProblem('impossible-constraint', fixedBy('Remove the constraint'));

  it('quotes the cause of a failure, and takes its fix', () => {
    const shown = presentFirst([unplaced, constraint]);

    expect(shown.evidence?.map(english)).toEqual(['no suitable node', 'stack.yml:7  It is wrong.']);
    expect(english(shown.fix!)).toBe('Remove the constraint');
  });

  it('takes the code of its cause only if there is no other one', () => {
    expect(presentFirst([unplaced, constraint]).otherCodes).toEqual(['impossible-constraint']);
    expect(presentFirst([unplaced, constraint, fileProblem('too-many-replicas')]).otherCodes).toEqual([]);
  });

  it('prefers the cause’s fix to that of a broken connection', () => {
    const fixWith = (cause: Problem) => english(presentFirst([failedLookup(), cause]).fix!);

    expect(fixWith(missingNetwork(fixedBy('Join the network')))).toBe('Join the network.');
    expect(fixWith(missingNetwork())).toBe('Wake it.');
  });

  it.each<[string, Problem, Problem]>([
    ['a refusal', refusal, fileProblem('bad-image', fixedBy('Correct the name'))],
    ['a loss of data', dataLoss(), fileProblem('local-data', { severity: 'warning', ...fixedBy('Pin the service') })],
  ])('takes only the line if it is %s', (_, problem, cause) => {
    expect(presentFirst([problem, cause])).toEqual({ ...problem, places: cause.places });
  });
});

describe('a problem in the files', () => {
  const check = fileProblem('bad-health-check');

  it('has the clause of its cause, unless it is an error', () => {
    const clauseOf = (severity: Problem['severity']) => presentFirst([fileProblem('lost-server', { severity })]).clause;

    expect(clauseOf('warning')).toBe('a connection loses its server');
    expect(clauseOf('error')).toBe('the change brings in an error of check');
  });

  it('about an unknown name stays a note if it is one', () => {
    const note = fileProblem('unknown-name', { severity: 'note' });
    const shown = presentFirst([note], {}, { earlier: side('base', [note]) });

    expect(shown).toMatchObject({ severity: 'note', message: note.message });
  });

  it('that stops tasks is a warning for later if the deployment works', () => {
    const shown = presentFirst([check]);

    expect(shown.severity).toBe('warning');
    expect(english(shown.message)).toMatch(/^This problem doesn’t affect this deployment.*It is wrong\.$/);
  });

  it('that stops tasks stays an error if the deployment fails', () => {
    expect(presentFirst([check, crash()])).toMatchObject({ severity: 'error', message: check.message });
  });

  it('that stops tasks is a plain warning if the deployment wasn’t tried', () => {
    expect(presentFirst([check], { isUntried: true })).toMatchObject({ severity: 'warning', message: check.message });
  });
});
