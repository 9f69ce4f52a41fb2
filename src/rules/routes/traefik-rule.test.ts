import { expect, it } from 'vitest';
import { isReported } from '../check/testing/problems';

function isRefused(rule: string): boolean {
  const web = { image: 'shop', deploy: { labels: [`traefik.http.routers.web.rule=${rule}`] } };
  return isReported('traefik-rule', { services: { web, proxy: { image: 'traefik:v3.6', command: ['--api'] } } });
}

const unknownParts = ['$PART', '{{ part }}'];

it.each([
  "Host('wiki.?')",
  'Host(wiki.?)',
  'Host("wiki.?") & Path(`/`)',
  'Hots(`wiki.?`)',
  'Host(`a.test`) and Path(`/`) && ?',
  'PathPrefix(`api/?`)',
  'Host(`wiki.?`',
])('the problem in %s is reported, with or without the value', (rule) => {
  expect(['test', ...unknownParts].filter((part) => !isRefused(rule.replace('?', part)))).toEqual([]);
});

it.each(['?', 'Host(?)', 'Host(`wiki.?`)', 'Host(`a.test`) ?', 'Host(`a.test`) && Path?', 'PathPrefix(`?/api`)'])(
  'some value makes %s right, so it passes',
  (rule) => {
    expect(unknownParts.filter((part) => isRefused(rule.replace('?', part)))).toEqual([]);
  },
);
