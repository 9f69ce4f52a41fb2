import { expect, it } from 'vitest';
import { httpRequest } from '../../simulation/unix';
import { convertV1Rule, defaultPriority, defaultRule, partsOfRule, readRule } from './rule';

const fits = (rule: string, path = '/', host = 'a.test') => {
  const read = readRule(rule);
  return typeof read !== 'string' && read(httpRequest(path, { headers: { host: `${host}:8080`, 'x-v': '2' } }));
};

it("Traefik's rule parser evaluates rules of versions 1, 2 and 3, and rejects invalid ones", () => {
  expect(fits('Host(`b.test`, `A.test`)')).toBe(true);
  expect(fits('Host(`a.test`) && (PathPrefix(`/api`) || Path(`/x`))', '/api/1')).toBe(true);
  expect(fits('Host(`a.test`) && !PathPrefix(`/api`)', '/api/1')).toBe(false);
  expect(fits('HostRegexp(`{sub:[a-z]+}.test`) && Headers(`X-V`, `2`)')).toBe(true);
  expect(fits('HostRegexp(`^.+\\.test$`)', '/', 'other')).toBe(false);
  expect(fits(convertV1Rule('Host:a.test,b.test;PathPrefixStrip:/x'), '/x/1')).toBe(true);
  expect(fits('PathRegexp(`\\.png$`) && !ClientIP(`10.0.0.0/8`)', '/a/b.png')).toBe(true);
  expect(readRule('Host(`a`, `b`)', 'v3')).toContain('unexpected number of parameters; got 2');
  expect(readRule('Headers(`a`, `b`)', 'v3')).toContain('unsupported function: Headers');
  expect(readRule('PathRegexp(`a`)', 'v2')).toContain('unsupported function: PathRegexp');
  expect(fits('Path(`/u/{id:[0-9]{2}}`) && Query(`a=b`)', '/u/12?a=b')).toBe(true);
  for (const wrong of ["Host('a')", '', 'Host(`a`', 'Host(`a`) &&', 'Nothing(`a`)', 'Host(`a`) Path(`/`)'])
    expect(readRule(wrong)).toContain('error while parsing rule');
});

it("Traefik builds a default rule from a service's name, domain or template", () => {
  const rule = (template?: string, domain?: string) => defaultRule(template, domain, 'shop_web', {});
  expect(rule()).toBe('Host(`shop-web`)');
  expect(rule(undefined, 'a.test')).toBe('Host(`shop-web.a.test`)');
  expect(rule('Host(`{{ trimPrefix "shop_" .Name }}.test`)')).toBe('Host(`web.test`)');
  expect(rule('Host(`{{ normalize .Name }}.test`)')).toBe('Host(`shop-web.test`)');
  expect(rule('{{ unknown }}')).toBe('');
});

it.each([
  ['*.a.test', 'x.a.test', 306, false],
  ['*.A.test', 'x.a.test', 307, true],
  ['*.a.test', 'x.y.a.test', 308, false],
  ['*', 'x.y.a.test', 307, true],
  ['A.test', 'a.test', 308, true],
  ['**.a.test', 'x.y.a.test', 307, false],
  ['**.A.test', 'x.y.a.test', 308, true],
  ['**.a.test', 'a.test', 308, false],
  ['**.a.test', 'xa.test', 308, false],
])('Host(`%s`) takes %s in version %s: %s', (value, host, version, expected) => {
  const rule = readRule(`Host(\`${value}\`)`, 'v3', version);
  expect(typeof rule === 'function' && rule(httpRequest('/', { headers: { host } }))).toBe(expected);
});

it('a double wildcard ranks below the hosts that it covers, and gets a valid host for its trial', () => {
  expect(defaultPriority('Host(`**.a.test`)')).toBe(defaultPriority('Host(`*.a.test`)') - 1);
  expect(partsOfRule('Host(`**.a.test`)').hosts).toEqual(['swarmscope.a.test']);
});
