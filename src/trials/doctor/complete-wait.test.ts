import { describe, expect, it } from 'vitest';
import { english } from '../../formats/message';
import { verbatim } from '../../observation/swarm-problem';
import { headlineOf } from '../report/swarm-sections';
import type { Look } from './after-wait';
import { completeWait } from './after-wait';
import { judgeSwarm } from './judged';
import type { ExaminedProblem, WaitEnd } from './report';
import { asJudged, examination, problemAbout, repeat, siteWith, waitFor } from './testing/problems';

const complete = (outcome: WaitEnd['outcome'], look: Partial<Look>, own: ExaminedProblem[] = []) =>
  completeWait(examination({ wait: waitFor(outcome), problems: own }), [], examination(look));

const listProblems = ({ problems }: Look) =>
  problems.map(({ level, code, subject }) => `${level} ${code} ${subject.name}`);

const broken = problemAbout('app', 'broken-connection');
const crash = problemAbout('app', 'crash-loop');

describe('a wait that has failed', () => {
  it.each([
    ['the same problem', 'no-suitable-node', 'no-suitable-node'],
    ['another failure of the same tasks', 'update-paused', 'crash-loop'],
  ])('keeps its own words, and takes only the hints and sites of %s', (_, ownCode, code) => {
    const own = problemAbout('app', ownCode);
    const hints = [verbatim('A connection fails.')];
    const sites = [{ name: 'shop.test', isDown: true }];
    const fault = problemAbout('app', code, { hints, sites });

    expect(complete('failed', { problems: [fault] }, [own]).problems).toEqual([{ ...own, evidence: hints, sites }]);
  });

  it.each([
    ['a crash beside a problem that is not about tasks', problemAbout('app', 'rolled-back'), crash],
    ['a broken connection beside a crash', crash, broken],
    ['the crash of another service', crash, problemAbout('db', 'crash-loop')],
  ])('adds %s, but not as a failure', (_, own, fault) => {
    expect(asJudged(complete('failed', { problems: [fault] }, [{ ...own, endsWait: true }])).problems).toMatchObject([
      own,
      { ...fault, level: fault === broken ? 'harm' : 'warning' },
    ]);
  });

  it("doesn't count as incomplete if the connections couldn't be examined, unlike a steady one", () => {
    expect(complete('failed', { lacksConnections: true }).lacksConnections).toBe(false);
    expect(complete('steady', { lacksConnections: true }).lacksConnections).toBe(true);
  });
});

describe('a wait whose tasks are steady', () => {
  it.each([
    ['fails for a site that is down', 'failure', [{ name: 'shop.test', isDown: true }]],
    ['takes a site that loses some requests for harm', 'harm', [{ name: 'shop.test', isDown: false }]],
    ['takes a broken connection without visitors for harm', 'harm', undefined],
  ])('%s', (_, level, sites) => {
    expect(asJudged(complete('steady', { problems: [{ ...broken, sites }] })).problems).toMatchObject([{ level }]);
  });

  it('takes harm and repeated errors from its last look, and only warns of tasks', () => {
    const repeated = problemAbout('app', 'repeated-error', { level: 'note' });

    expect(listProblems(asJudged(complete('steady', { problems: [crash, broken, repeated] })))).toEqual([
      'harm broken-connection app',
      'warning crash-loop app',
      'note repeated-error app',
    ]);
  });

  it.each([
    ['shop.test', 'shop.test is down.'],
    ['blog.test', 'These sites are down: blog.test, http://shop.test/.'],
  ])('names the host of a failing address once, if the route of %s is down', (name, expected) => {
    const look = examination({ problems: [{ ...broken, sites: [{ name, isDown: true }] }] });
    const report = completeWait(examination({ wait: waitFor('steady') }), [siteWith(repeat(5, 502))], look);

    expect(english(headlineOf(judgeSwarm(report)))).toContain(expected);
  });
});

it.each<[string, WaitEnd['outcome'], Partial<Look>, unknown[]]>([
  ['says so if the stack seems well', 'steady', {}, [expect.stringMatching(/^No request was seen/)]],
  ["doesn't say so if it has failed", 'failed', {}, []],
  ["doesn't say so if it has found harm", 'steady', { problems: [broken] }, []],
  ["doesn't say so if it couldn't read the logs", 'steady', { lacksConnections: true }, []],
  ['prints the requests of an access log', 'steady', { requests: [verbatim('9 of 9')] }, ['9 of 9']],
])('a wait that has sent no request %s', (_, outcome, look, expected) => {
  expect(complete(outcome, look).requests?.map(english)).toEqual(expected);
});
