import { expect, it } from 'vitest';
import { errorWithHint, traefikFaults } from './faults';
import { checkedRule } from './rules';
import { flattenTraefikFile, traefikFlags, traefikLabels, traefikVariables } from './sources';
import type { TraefikPart } from './table';
import { traefikVersionOf } from './table';
import { upgradeRule } from './upgrade-rule';

function errorOf(part: TraefikPart, release: string | undefined, ...settings: string[]): string | undefined {
  const entries = settings.map((setting) => setting.split('=') as [string, string]);
  const [fault] = traefikFaults(part, entries, release);
  return fault && errorWithHint(fault, release);
}

it.each([
  ['static', '3.6.12', 'Providers.Swarm.Network=a', undefined],
  ['static', '2.11.2', 'providers.swarm=true', 'field not found, node: swarm (it needs Traefik 3.0.0)'],
  ['static', '3.0.0', 'providers.docker.swarmmode=true', 'field not found, node: swarmmode (Traefik 3.0.0 removed it)'],
  ['static', '3.0.0', 'entrypoints.a.adress=:80', 'field not found, node: adress (did you mean "address"?)'],
  ['static', '2.11.9', 'entrypoints.a.allowacmebypass=true', undefined],
  [
    'static',
    '3.0.4',
    'entrypoints.a.allowacmebypass=true',
    'field not found, node: allowacmebypass (it needs Traefik 3.1.3)',
  ],
  ['static', '3.7.23', 'entrypoints.a.http.aliasheadersstrategy=delete', undefined],
  ['labels', '3.8.0', 'http.routers.a.respondingtimeouts.readtimeout=5s', undefined],
  [
    'labels',
    '3.7.23',
    'http.routers.a.respondingtimeouts.readtimeout=5s',
    'field not found, node: respondingtimeouts (it needs Traefik 3.8.0)',
  ],
  ['static', '3.7.1', 'metrics=true', 'metrics cannot be a standalone element'],
  ['static', '3.7.1', 'api.insecure=yes', 'the value of insecure is no boolean'],
  ['labels', '3.7.1', 'http.routers.a.tls.domains[0].main=a', undefined],
  ['labels', '3.7.1', 'http.routers.a.tls.domains[0].mains=a', 'field not found, node: mains (did you mean "main"?)'],
  ['labels', '3.7.1', 'http.middlewares.a.plugin.any.thing.at[0].all=1', undefined],
  [
    'labels',
    '3.7.1',
    'http.services.a.loadbalancer.servers[0].url=a',
    'field not found, node: servers (did you mean "server"?)',
  ],
  ['routes', '3.7.1', 'http.services.a.loadBalancer.servers.0.url=a', undefined],
  ['labels', undefined, 'http.routers.a.rulesyntax=v2', undefined],
  ['labels', undefined, 'http.routers.a.rule.host=a', 'field not found, node: host'],
] as const)('%s of Traefik %s: %s', (part, release, setting, error) => {
  expect(errorOf(part, release, setting)).toBe(error);
});

it('accepts a group alone if another setting is below it', () => {
  expect(errorOf('static', '3.7.1', 'metrics=true', 'metrics.prometheus=true')).toBeUndefined();
});

it.each([
  ['2.11.2', true],
  ['2', true],
  ['3.6', true],
  ['3.8', true],
  ['3', false],
  ['3.6.999', false],
  ['4.0', false],
  ['latest', false],
])('the table knows all settings of the tag %s: %s', (tag, isInTable) => {
  expect(traefikVersionOf(tag).isInTable).toBe(isInTable);
});

it('reads only the flags, variables, labels and keys that Traefik decodes', () => {
  const keysOf = (entries: readonly (readonly unknown[])[]) => entries.map(([key, value]) => `${key}=${value}`);
  const valued = (...keys: string[]) => keys.map((key) => [key, '1'] as const);

  expect(keysOf(traefikFlags(['traefik', '--log.level', 'INFO', '--api', 'stray', '--ping']))).toEqual([
    'log.level=INFO',
    'api=true',
  ]);
  expect(keysOf(traefikVariables(valued('TRAEFIK_HOST', 'TRAEFIK_LOG_LEVEL'), '3.7.1'))).toEqual(['log.level=1']);
  expect(keysOf(traefikLabels(valued('traefik.port', 'traefik.swarm.a', 'traefik.enabled'), '3.1.0'))).toEqual([
    'enabled=1',
  ]);
  expect(keysOf(flattenTraefikFile({ ping: null, api: {} }))).toEqual(['api=true']);
});

// Traefik 2.11.2 and 3.7.1 were given each of these rules.
it.each([
  ['Host(`a`,)', true, true],
  ['Host(`a`) ||\n Host(`b`)\n', true, true],
  ['Host(`a`)\n|| Host(`b`)', false, false],
  ['Host(`a`', false, false],
  ['Host()', false, false],
  ['Host(a)', false, false],
  ['Host(`ü.b`)', false, false],
  ['pathPrefix(`/a`)', false, false],
  ['PathPrefix(`api`)', false, false],
  ['Headers(`a`)', false, false],
  ['HostRegexp(`*.b`)', true, false],
])('the rule %j is valid in version 2: %s, and in version 3: %s', (rule, ...valid) => {
  expect((['v2', 'v3'] as const).map((syntax) => 'calls' in checkedRule(rule, syntax))).toEqual(valid);
});

it.each([
  ['Host(`a`,`b`)', 'Host(`a`) || Host(`b`)'],
  ['Host(`$A`, `b`) && !Headers(`X`, `1`)', '(Host(`$A`) || Host(`b`)) && !Header(`X`, `1`)'],
  ['HostRegexp(`{name:[a-z]{2}}.$BASE`)', 'HostRegexp(`^[a-z]{2}[.]$BASE$$`)'],
  ['PathPrefix(`/u/{id}`) && Query(`a=b`)', 'PathRegexp(`^/u/[^/]+`) && Query(`a`, `b`)'],
  ['Host(`a`) && Header(`X`, `1`)', undefined],
])('upgrades the rule %s', (rule, upgraded) => {
  expect(upgradeRule(rule)).toBe(upgraded);
});
