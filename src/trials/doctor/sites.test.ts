import { describe, expect, it } from 'vitest';
import { serviceOf, swarmAt } from '../../diagnosis/testing/timeline';
import { english } from '../../formats/message';
import type { SiteAnswer } from '../../rules/routes/site-failed';
import type { TriedConnection } from '../connections/connection';
import { tried } from '../repair/testing/specs';
import { areSitesSettled, describeProxyAnswers, describeSite, explainFailingSites, hasStopped } from './sites';
import { repeat, siteWith } from './testing/problems';

it.each<[string, SiteAnswer[], boolean]>([
  ['stops asking after twelve good answers in a row', [502, ...repeat(12, 200)], true],
  ['asks on if one of the last twelve requests has failed', [200, 502, ...repeat(11, 200)], false],
  ['stops asking a site that still fails', repeat(12, 502), true],
  ['asks on if a failing site has just answered', [...repeat(12, 502), 200], false],
])('a wait %s', (_, answers, isSettled) => {
  expect(areSitesSettled([siteWith(answers)], 90_000, 90_000)).toBe(isSettled);
});

it.each<[string, SiteAnswer[], boolean]>([
  ['has stopped after five failures in a row', [200, ...repeat(5, 502)], true],
  ["hasn't stopped after only four requests", repeat(4, 502), false],
  ["hasn't stopped if one of its last five answers is good", [502, 502, 200, 502, 502], false],
])('a site %s', (_, answers, expected) => {
  expect(hasStopped(siteWith(answers))).toBe(expected);
});

describe('the answers that a proxy may give itself', () => {
  it.each<[string, string, SiteAnswer[], string]>([
    ['a login or a redirect', '/', [401, 302], '1 × 401, 1 × 302'],
    ["Traefik's health page", '/ping', [200], '1 × 200'],
  ])(
    'a site that shows only %s counts as not checked, and gets no share of good answers',
    (_, path, answers, count) => {
      const site = siteWith(answers, `http://shop.test${path}`);

      expect(describeProxyAnswers(site).map(english)).toEqual([
        expect.stringMatching(`wasn't checked.*: ${count}\\. Pass`),
      ]);
      expect(describeSite(site)).toEqual([]);
    },
  );

  it.each<[string, SiteAnswer[]]>([
    ['the application has answered once', [429, 200, 429]],
    ['every request has failed', [502, 502]],
  ])('a site counts as checked if %s', (_, answers) => {
    expect(describeProxyAnswers(siteWith(answers))).toEqual([]);
  });
});

it.each<[string, SiteAnswer[], string]>([
  ['since a site recovered', [502, 502, 200, 200, 200], '3 of 3 (3 × 200) now, and 0 of 2 (2 × 502) before'],
  ['since a site began to fail', [200, 502, 502, 200], '1 of 3 (2 × 502, 1 × 200) now, and 1 of 1 (1 × 200) before'],
  ['that a rate limit has refused', [200, 429], '1 of 2 (1 × 200, 1 × 429)'],
  ['around one last failure', [200, 200, 200, 502], '0 of 1 (1 × 502) now, and 3 of 3 (3 × 200) before'],
  ['of a site that fails after a login page', [401, 502, 502], '0 of 2 (2 × 502) now, and 1 of 1 (1 × 401) before'],
])('the report counts the answers %s', (_, answers, share) => {
  expect(describeSite(siteWith(answers)).map(english)).toEqual([`Good answers from http://shop.test/: ${share}.`]);
});

describe('the rollback for a failing site', () => {
  const route = (url: string) => tried({ kind: 'route', url, leadsTo: ['app'] });
  const published = (port: number) => tried({ kind: 'port', port, leadsTo: ['app'] });

  /** The site has failed for the last ten of 1,000 seconds. */
  function findCommands(url: string, way: TriedConnection, updated = 980) {
    const swarm = swarmAt(1_000, [serviceOf('app', { update: ['completed', updated, updated + 5] })], []);
    return explainFailingSites([siteWith(repeat(10, 500), url)], [way], swarm).map(({ command }) => command);
  }

  it.each([
    ['the route of its host', 'https://shop.test/health', route('http://shop.test/api')],
    ['its port', 'http://shop.test:8080/', published(8080)],
    ['the port of HTTP', 'http://shop.test/', published(80)],
    ['the port of HTTPS', 'https://shop.test/', published(443)],
  ])('doctor offers it for the service behind %s', (_, url, way) => {
    expect(findCommands(url, way)).toEqual(['docker service rollback app']);
  });

  it.each([
    ['the route of another host', 'http://shop.test/', route('http://blog.test/')],
    ['another port', 'https://shop.test/', published(80)],
  ])("doctor doesn't offer it for the service behind %s", (_, url, way) => {
    expect(findCommands(url, way)).toEqual([undefined]);
  });

  it("doctor doesn't offer it for a service that changed long before the failure", () => {
    expect(findCommands('http://shop.test/', published(80), 100)).toEqual([undefined]);
  });
});

it.each([
  ['the copy shows its fault', 'port-not-served', true],
  ['only the access log shows errors', 'error-responses', false],
])('whether a failing route accounts for a site that is down, if %s', (_, code, accounts) => {
  const route = tried({ kind: 'route', url: 'http://shop.test/', result: 'fails', code });
  const [problem] = explainFailingSites([siteWith(repeat(10, 502))], [route], swarmAt(100, [], []));

  expect(problem?.connections).toEqual(accounts ? [route] : undefined);
});
