import { expect, it } from 'vitest';
import { isReported } from '../check/testing/problems';

const allowList = 'traefik.http.middlewares.a.ipallowlist.sourcerange=192.0.2.0/24';

it.each([
  ['nothing', [], [], true],
  ['the PROXY protocol', ['--entrypoints.web.proxyprotocol.insecure'], [], false],
  ['a forwarded header', [], ['traefik.http.middlewares.a.ipallowlist.ipstrategy.depth=1'], false],
])('an allow list of Traefik is judged if %s brings the client’s address', (_, flags, labels, isHidden) => {
  const proxy = { image: 'traefik:v3', ports: ['80:80'], command: ['--providers.swarm', ...flags] };
  const web = { image: 'nginx', deploy: { labels: [allowList, ...labels] } };

  expect(isReported('hidden-client', { services: { proxy, web } })).toBe(isHidden);
});

it('an allow list of nginx works if a header brings the client’s address', () => {
  const web = { image: 'nginx', ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/nginx.conf'] };
  const isHidden = (text: string) =>
    isReported('hidden-client', { services: { web } }, { files: { 'site.conf': text } });

  expect(isHidden('allow 192.0.2.1;')).toBe(true);
  expect(isHidden('allow 192.0.2.1; real_ip_header X-Forwarded-For;')).toBe(false);
});
