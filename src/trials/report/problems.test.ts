import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { defaultGate } from '../../problems/gate';
import type { TriedConnection } from '../connections/connection';
import { brokenProblem } from '../plan/connection-problem';
import { problemsOf } from './problems';
import type { Sketch } from './testing/plans';
import {
  broken,
  connection,
  doubt,
  effect,
  failing,
  failure,
  flaw,
  gate,
  lastingOutage,
  leftData,
  line,
  linesOf,
  planWith,
  quorum,
  service,
  withConnections,
} from './testing/plans';

const problems = (more: Sketch, own = defaultGate) =>
  problemsOf([planWith({ ...more, gate: own })], { words: english, maxAffected: 2 });

it('sorts problems by their level, and then by their kind', () => {
  const found = problems({
    ...withConnections(broken('web', 'mail', { before: 'fails' }), broken('web', 'db')),
    ...failing(failure('api')),
    ...quorum(-1),
    flaws: [flaw('bad-image'), flaw('no-image', { isNew: true })],
    warnings: [
      effect('reverted-change', ''),
      effect('emptied-value', ''),
      effect('other-port', ''),
      effect('no-digest', ''),
      { ...effect('reverted-change', ''), level: 'note' },
    ],
    rollouts: [lastingOutage('cache')],
    leftData: [leftData()],
  });
  expect(found.map(({ level, kind }) => `${level} ${kind}`)).toEqual([
    'failure quorum',
    'failure task',
    'harm data',
    'harm effect',
    'harm effect',
    'harm effect',
    'harm connection',
    'harm file',
    'note outage',
    'note effect',
    'note connection',
    'note file',
  ]);
});

describe('the gate', () => {
  const unsure = { notChecked: [doubt('job', 'The job may fail.')] };

  it('decides whether a doubt is a problem', () => {
    expect(problems(unsure)).toEqual([]);
    expect(problems(unsure, gate('doubt'))).toMatchObject([{ outcome: 'stops' }]);
    expect(problems(unsure, gate('doubt', 'job'))).toMatchObject([{ outcome: 'accepted' }]);
  });

  it('need not stop data that may stay behind for it to be a problem', () => {
    const found = problems({ leftData: [leftData({ level: 'doubt' })] });
    expect(found).toMatchObject([{ kind: 'data', outcome: 'passes' }]);
  });

  it('puts what it accepts last, and apart from the same cause elsewhere', () => {
    const plan = { ...failing(failure('a', 'log'), failure('b', 'log')), leftData: [leftData()] };
    expect(
      problems(plan, gate('harm', 'crash-loop:a')).map(({ services, outcome }) => `${outcome} ${services}`),
    ).toEqual(['stops b', 'stops db', 'accepted a']);
  });

  it.each([
    ['bad-image:shop', []],
    ['bad-image:a,bad-image:b', ['a', 'b']],
    ['bad-image:a,bad-image:b,bad-image:c,bad-image:d', ['a', 'b', 'c', 'd']],
  ])('offers --accept %s for the services %j', (acceptance, services) => {
    const [found] = problems({ flaws: [flaw('bad-image', { isNew: true, services })] }, gate('harm'));
    expect(found?.acceptance).toBe(acceptance);
  });
});

describe('failing services', () => {
  it('are one problem only with the same evidence', () => {
    const found = problems({
      ...failing(failure('a', 'log'), failure('b', 'log'), failure('c', 'other log'), failure('d'), failure('e')),
      ...linesOf({ a: 3, b: 9 }),
    });
    expect(found.map(({ services }) => services?.join())).toEqual(['a,b', 'c', 'd,e']);
    expect(found[0]).toMatchObject({ evidence: ['log'], places: [line(3)], affects: [{ places: [line(9)] }] });
  });

  it('have their outage in their own message, and in no other', () => {
    const found = problems({ ...failing(failure('db')), leftData: [leftData()], rollouts: [lastingOutage('db')] });
    expect(found.map(({ message }) => message)).toEqual([
      'db crashes. db goes down, and doesn’t come back.',
      english(leftData().message),
    ]);
  });

  it('are counted above the limit, unless that saves no line', () => {
    const listed = (names: string) => problems(failing(...[...names].map((name) => failure(name, 'log'))))[0]?.affects;
    expect(listed('abcd')?.at(-1)?.message).toBe('d crashes.');
    expect(listed('abcde')?.at(-1)?.message).toBe('… and 2 more: d, e');
  });
});

describe('a refusal', () => {
  const refused = { refusal: 'invalid port\n\n', ...linesOf({}) };

  it("quotes Docker, points to the stack's start, and can't be accepted", () => {
    expect(problems(refused)).toMatchObject([
      {
        kind: 'refusal',
        message: 'Docker would refuse the stack shop.',
        evidence: ['invalid port'],
        places: [line(1)],
      },
    ]);
    expect(problems({ refusal: 'no', stack: '' })).toMatchObject([{ message: 'Docker would refuse the change.' }]);
  });

  it('takes the only error of check for its cause', () => {
    expect(problems({ ...refused, flaws: [flaw('name', { isNew: true })] })).toMatchObject([
      { places: [line(7)], affects: [{ code: 'name' }] },
    ]);
  });

  it('takes only the errors in the files themselves, if there are several', () => {
    expect(problems({ ...refused, flaws: [flaw('name'), flaw('bad-value')] })).toMatchObject([
      { affects: [{ code: 'bad-value' }] },
      { kind: 'file', code: 'name' },
    ]);
  });
});

describe('broken connections', () => {
  const problemsAmong = (...connections: TriedConnection[]) =>
    problems({
      ...withConnections(...connections),
      ...linesOf({ web: 10, api: 20, db: 30 }, connections),
      services: ['web', 'api', 'db'].map((name) => service(name, 'replace')),
    });
  const fault = { kind: 'settings', service: 'db' } as const;

  it('with one cause are one problem, at the service that has to change', () => {
    const found = problemsAmong(
      broken('web', 'db', { fault }),
      broken('api', 'db', { fault }),
      connection('web', 'api'),
    );
    expect(found).toMatchObject([
      {
        message: '2 connections fail: db is deaf.',
        fix: 'Wake it.',
        places: [line(30)],
        affects: [
          { message: 'web → db (URL)', places: [line(11)] },
          { message: 'api → db (URL)', places: [line(21)] },
        ],
      },
    ]);
  });

  it('with different causes stay apart', () => {
    expect(problemsAmong(broken('web', 'db'), broken('web', 'api')).map(({ message }) => message)).toEqual([
      'web → db (URL): db is deaf.',
      'web → api (URL): api is deaf.',
    ]);
  });

  it('that fail already stay apart from new ones', () => {
    const found = problemsAmong(broken('web', 'db', { before: 'fails' }), broken('api', 'db'));
    expect(found.map(({ message }) => message)).toEqual([
      'api → db (URL): db is deaf.',
      'Already failing: web → db (URL): db is deaf.',
    ]);
  });

  it.each([
    ['another service', fault, [line(11), line(30)]],
    ['the client', { ...fault, service: 'web' }, [line(11)]],
    ['the networks of both', { ...fault, kind: 'networks' }, [line(11)]],
  ] as const)('get a second place only for a fault elsewhere: %s', (_, own, places) => {
    expect(problemsAmong(broken('web', 'db', { fault: own }))[0]?.places).toEqual(places);
  });

  it("keep their own line and level, also without the connections' results", () => {
    const own = {
      ...brokenProblem(broken('web', 'db')),
      places: [line(4)],
      code: 'wrong-service',
      level: 'failure',
    } as const;
    expect(problems({ problems: [own] })).toMatchObject([{ level: 'failure', places: [line(4)] }]);
  });
});
