import { expect, it } from 'vitest';
import { checkTexts } from './testing/stacks';

it.each([
  ['http://site:81', 1],
  ['https://site:443', 0],
  ['https://site:8443', 1],
])('the wrong port in %s has %i fixes, because none sends TLS to a plain port', (url, count) => {
  const site = `{image: "nginx:1.27", ports: [${url.endsWith('8443') ? '"8443:443"' : ''}]}`;
  const found = checkTexts(`services: {web: {image: a, environment: {API_URL: "${url}"}}, site: ${site}}`);

  expect(found.filter(({ host }) => host === 'site').map(({ fixes }) => fixes.length)).toEqual([count]);
});

it.each([
  ['http', 1],
  ['https', 0],
])('the wrong port of a route with the scheme %s has %i fixes', (scheme, count) => {
  const proxy = 'proxy: {image: "traefik:v3.6", command: [--providers.swarm]}';
  const server = 'traefik.http.services.site.loadbalancer.server';
  const labels = `["traefik.http.routers.site.rule=Host(\`a.test\`)", ${server}.port=443, ${server}.scheme=${scheme}]`;
  const found = checkTexts(`services: {${proxy}, site: {image: "nginx:1.27", deploy: {labels: ${labels}}}}`);

  expect(found.filter(({ code }) => code === 'port-not-served').map(({ fixes }) => fixes.length)).toEqual([count]);
});
