import { expect, it } from 'vitest';
import { say } from '../../formats/message';
import { inLabel } from '../../formats/place';
import type { TriedConnection } from '../../trials/connections/connection';
import { brokenByChangeText, brokenHover, brokenRowText } from './broken';

const route = (router: string): TriedConnection => ({
  kind: 'route',
  service: 'site',
  host: 'site',
  router,
  declaredIn: inLabel(`traefik.http.routers.${router}.rule`),
  result: 'fails',
  code: 'proxy-error',
  cause: say('The proxy is too old.'),
  fix: say('Upgrade it.'),
  fault: { kind: 'old-client', service: 'gate' },
});

const shared = [route('a'), route('b')];
const own = { ...route('c'), cause: say('The port is wrong.'), fix: say('Use port 80.'), fault: undefined };

it('a row names a shared cause once, and the other connections by themselves', () => {
  expect(brokenRowText(shared)).toBe('2 connections fail because of gate');
  expect(brokenRowText([own, ...shared])).toBe('2 connections fail because of gate, route c fails');
});

it('a hover has one fix for each cause', () => {
  const hover = brokenHover([...shared, own], false);

  expect(hover.match(/Fix: \w+/g)).toEqual(['Fix: Upgrade', 'Fix: Use']);
  expect(hover).toMatch(/Route a.*Route b/);
});

it('the notification blames a service only if it causes every failure', () => {
  const textFor = (after: readonly TriedConnection[]) => brokenByChangeText({ before: [], after, changed: new Set() });

  expect(textFor(shared)).toBe('After this change, 2 connections fail because of gate.');
  expect(textFor([...shared, own])).toBe('After this change, 3 connections fail.');
  expect(textFor([])).toBe('');
});
