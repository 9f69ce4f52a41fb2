import { describe, expect, it } from 'vitest';
import { english } from '../../stack/checks/file-problem';
import { loadStack } from '../../stack/compose/load';
import { checkStacks } from '../check/check';

function problems(code: string, services: object, settings = '') {
  const text = JSON.stringify({ services, configs: { site: { file: 'site' } } });
  const stack = loadStack({ files: [{ name: 's.yml', text }], folder: '/s', env: {} });
  return checkStacks([{ stack }], { contents: new Map([['/s/site', btoa(settings)]]) }).filter(
    (problem) => problem.code === code,
  );
}

describe.each([
  ['nginx', 'upstream app { PIN server HOST:80; }', 'ip_hash;'],
  ['haproxy', 'backend other\n  cookie a\nbackend app\n  PIN\n  server one HOST:80\n', 'cookie SERVER insert'],
  ['caddy', ':80 {\n  reverse_proxy /chat/* http://HOST:80 {\n    PIN\n  }\n}', 'lb_policy cookie'],
  ['traefik', 'app:\n  loadBalancer:\n    PIN\n    servers: [{url: "http://HOST"}]', 'sticky: {cookie: {}}'],
])('%s', (image, settings, pinning) => {
  const count = (host: string, pin: string, deploy: object) =>
    problems(
      'needs-all-tasks',
      { front: { image, command: ['/site'], configs: ['site'] }, chat: { image: 'acme/chat', deploy } },
      settings.replace('HOST', host).replace('PIN', pin),
    ).length;

  it('is warned only if it pins clients to a virtual IP with several tasks', () => {
    expect(count('chat', pinning, { replicas: 2 })).toBe(1);

    expect(count('chat', '', { replicas: 2 })).toBe(0);
    expect(count('tasks.chat', pinning, { replicas: 2 })).toBe(0);
    expect(count('chat', pinning, { replicas: 1 })).toBe(0);
    expect(count('chat', pinning, { replicas: 2, endpoint_mode: 'dnsrr' })).toBe(0);
  });
});

it.each([
  ['true', 'sticky.cookie=true', 1],
  ['true', 'sticky.cookie.name=server', 1],
  ['true', 'sticky.cookie=false', 0],
  ['false', 'sticky.cookie=true', 0],
])('lbswarm=%s with %s gives %d warnings', (isVirtual, sticky, count) => {
  const labels = [`traefik.swarm.lbswarm=${isVirtual}`, `traefik.http.services.chat.loadbalancer.${sticky}`];
  expect(problems('needs-all-tasks', { chat: { image: 'x', deploy: { replicas: 2, labels } } })).toHaveLength(count);
});

it('a sticky cookie needs no warning with one task, or in a service that Traefik skips', () => {
  const labels = ['traefik.swarm.lbswarm=true', 'traefik.http.services.chat.loadbalancer.sticky.cookie=true'];
  const warnings = (deploy: object) => problems('needs-all-tasks', { chat: { image: 'x', deploy } });

  expect(warnings({ labels })).toEqual([]);
  expect(warnings({ replicas: 2, labels: [...labels, 'traefik.enable=false'] })).toEqual([]);
});

it('check doesn’t take a container’s hostname for a virtual IP', () => {
  const chat = { image: 'x', hostname: 'room', deploy: { replicas: 2 } };
  const settings = 'upstream app { ip_hash; server room:80; }';
  expect(
    problems('needs-all-tasks', { front: { image: 'nginx', command: ['/site'], configs: ['site'] }, chat }, settings),
  ).toEqual([]);
});

it.each([
  ['service:vpn', /doesn’t go through "vpn"/, 0],
  ['container:vpn', /doesn’t go through "vpn"/, 0],
  ['host', /network "host"/, 0],
  ['none', /isn’t cut off/, 0],
  ['bridge', /ignores "network_mode"/, 1],
])('network_mode %s says what the service loses', (network_mode, loss, fixes) => {
  const [problem] = problems('ignored-key', { app: { image: 'x', network_mode } });

  expect(english(problem!.message)).toMatch(loss);
  expect(problem!.fixes).toHaveLength(fixes);
});

it.each([
  ['chat', 2, ['--config.file=/site'], 1],
  ['tasks.chat', 2, ['--config.file=/site'], 0],
  ['chat', 1, ['--config.file=/site'], 0],
  ['chat', 2, [], 0],
])(
  'Prometheus’s discovery of %s with %d replicas and the flags %j gives %d warnings',
  (name, replicas, command, count) => {
    const services = {
      front: { image: 'prom/prometheus', command, configs: ['site'] },
      chat: { image: 'acme/chat', deploy: { replicas } },
    };
    const settings = `scrape_configs: [{dns_sd_configs: [{names: [${name}], type: A, port: 80}]}]`;
    expect(problems('needs-all-tasks', services, settings)).toHaveLength(count);
  },
);
