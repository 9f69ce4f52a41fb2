import { describe, expect, it } from 'vitest';
import '../../imitations/guests/install';
import { english } from '../../formats/message';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { readCluster } from '../../stack/snapshot/read-swarm';
import type { TriedConnection } from './connection';
import type { Services } from './testing/stacks';
import { client, nginx, openSwarm, postgres, routedSite, traefik, traefikWith, whoami } from './testing/stacks';
import { tryOnCopy } from './try-on-copy';
import { reasonLines } from './words';

useShellLibrary();

/** Tries a stack's connections as the doctor does, and returns all but the published ports. */
async function triedIn(services: Services): Promise<TriedConnection[]> {
  const { trial, deploy } = await openSwarm();
  await deploy(services);
  const tried = await tryOnCopy({ cluster: await readCluster(trial.client), host: nodeTimers });
  return tried.filter(({ kind }) => kind !== 'port');
}

const summaries = (tried: readonly TriedConnection[]) =>
  tried.map(({ result, isPartial, code = '' }) => `${isPartial ? 'partly' : result} ${code}`.trim());

/** Returns the different results, without the note that a working route has a login. */
const resultsOf = (tried: readonly TriedConnection[]) =>
  new Set(summaries(tried).map((summary) => summary.replace('works behind-login', 'works')));

const proxy = traefik();
const secure = '--entrypoints.secure.address=:443';
const redirecting = [secure, '--entrypoints.web.http.redirections.entrypoint.to=secure'];
const bothPorts = { ports: ['80:80', '443:443'] };
const secureSite = routedSite('web', { entrypoints: 'secure', tls: 'true' });
const behind = (setting: string, value: string, router = {}) =>
  routedSite('web', { middlewares: 'm', ...router }, { [`middlewares.m.${setting}`]: value });
const checked = (path: string) => routedSite('web', {}, { 'services.web.loadbalancer.healthcheck.path': path });
const passing = (target: string) => nginx(`listen 80; location / { ${target}; }`);
const redis = (address: string) => ({ image: 'redis:7', command: `redis-server --bind ${address}` });
const python = (address: string) => ({
  image: 'python:3.12-alpine',
  command: `python -m http.server 8000 -b ${address}`,
});
const board = { rule: 'PathPrefix(`/api`)', priority: '100', service: 'api@internal' };
const withFile = (text: string, path = '/app/settings.yml') => client({}, { files: { [path]: text } });
const away = whoami({ networks: ['back'] });
const api = { rule: 'Host(`web.test`) && PathPrefix(`/api`)' };

const fileRoutes = `http:
  routers: {app: {rule: "Host(\`app.test\`)", service: app}}
  services: {app: {loadBalancer: {servers: [{url: "http://app"}]}}}
`;
const caddyLabels = { deploy: { labels: { caddy: 'http://app.test', 'caddy.reverse_proxy': '{{upstreams 80}}' } } };
const onPort = (port: string) =>
  whoami({
    deploy: { labels: { 'traefik.enable': 'true', 'traefik.http.services.app.loadbalancer.server.port': port } },
  });

const redirected = (regex: string, replacement: string) =>
  traefikWith(['--providers.file.filename=/routes.yml'], {
    files: {
      '/routes.yml': `${fileRoutes.replace('service: app', 'service: app, middlewares: [m]')}  middlewares: ${JSON.stringify({ m: { redirectRegex: { regex, replacement } } })}`,
    },
  });

/** Each case has a stack in which all connections work, a change, and the result that the change brings. */
const faults: Readonly<Record<string, readonly [Services, Services, string]>> = {
  'an entry point that is not published': [
    { proxy: traefikWith([secure], bothPorts), web: secureSite },
    { proxy: traefikWith([secure]) },
    'fails unpublished-port',
  ],
  'a redirect to an entry point that lacks the route': [
    { proxy: traefikWith(redirecting, bothPorts), web: secureSite },
    { web: routedSite('web', { entrypoints: 'web' }) },
    'fails no-route',
  ],
  'a server that redirects in a loop': [
    { proxy: traefikWith([secure], bothPorts), web: secureSite },
    { web: { ...secureSite, ...nginx('listen 80; return 301 https://$host$request_uri;') } },
    'fails redirect-loop',
  ],
  'a pattern that redirects in a loop': [
    { proxy: redirected('^(.*)/$', '$1/start'), app: whoami() },
    { proxy: redirected('^(.*)$', '$1/start') },
    'fails redirect-loop',
  ],
  'a redirect whose replacement names no group': [
    { proxy: redirected('^http://app.test/(.*)', 'http://elsewhere.test/$1'), app: whoami() },
    { proxy: redirected('^(.*)$', '$1x') },
    'partly other-answer',
  ],
  'a missing server behind a redirect': [
    { proxy: redirected('^(.*)/$', '$1/start'), app: whoami() },
    { app: away },
    'fails no-shared-network',
  ],
  'a rule that hides another': [
    { proxy, web: routedSite('web'), api: routedSite('api', api) },
    { web: routedSite('web', { priority: '100' }) },
    'fails wrong-service',
  ],
  'two rules of equal priority': [
    { proxy, web: routedSite('web'), www: routedSite('www') },
    { www: routedSite('www', { rule: 'Host(`web.test`)' }) },
    'fails wrong-service',
  ],
  "a dashboard that takes a service's requests": [
    { proxy, api: routedSite('api', api) },
    { proxy: traefik({ deploy: { ...proxy.deploy, ...routedSite('board', board).deploy } }) },
    'fails wrong-service',
  ],
  'a redirect to a port that nothing serves': [
    { proxy, web: behind('compress', 'true') },
    { web: behind('redirectscheme.scheme', 'https') },
    'fails no-route',
  ],
  "Python's file server on its loopback address": [
    { app: client({ FILES_URL: 'http://files:8000' }), files: python('0.0.0.0') },
    { files: python('127.0.0.1') },
    'fails loopback-only',
  ],
  'an upstream at localhost': [
    { proxy: passing('proxy_pass http://app'), app: whoami() },
    { proxy: passing('proxy_pass http://127.0.0.1:3000') },
    'fails own-localhost',
  ],
  'two sites that share the name of a Traefik service': [
    { proxy, web: routedSite('web'), blog: routedSite('blog') },
    { blog: routedSite('blog', { service: 'blog' }, { 'services.web.loadbalancer.server.port': '80' }) },
    'fails wrong-service',
  ],
  "a page that Traefik's health check lacks": [
    { proxy, web: checked('/up') },
    { web: checked('/gone') },
    'fails proxy-health-check',
  ],
  'a login server on another network': [
    { proxy, web: behind('forwardauth.address', 'http://login'), login: nginx('listen 80; return 401;') },
    { login: away },
    'fails no-shared-network',
  ],
  "a service that doesn't meet Traefik's constraints": [
    { proxy: traefikWith(['--providers.swarm.constraints=Label(`traefik.enable`,`true`)']), web: routedSite('web') },
    { proxy: traefikWith(['--providers.swarm.constraints=Label(`zone`,`public`)']) },
    'fails proxy-error',
  ],
  "a route in Traefik's files": [
    {
      proxy: traefikWith(['--providers.file.filename=/routes.yml'], { files: { '/routes.yml': fileRoutes } }),
      app: whoami(),
    },
    { app: away },
    'fails no-shared-network',
  ],
  "a route by Traefik's default rule": [
    { proxy: traefikWith(['--providers.swarm.defaultrule=Host(`{{ normalize .Name }}.test`)']), app: onPort('80') },
    { app: onPort('81') },
    'fails port-not-served',
  ],
  "a route in Caddy's labels": [
    { proxy: traefik({ image: 'lucaslorentz/caddy-docker-proxy:2.9', command: undefined }), app: whoami(caddyLabels) },
    { app: { ...away, ...caddyLabels } },
    'fails no-shared-network',
  ],
  'a middleware that is not simulated': [
    { proxy, web: behind('ipallowlist.sourcerange', '192.0.2.0/24') },
    { web: behind('plugin.geo.country', 'NZ') },
    'partly unknown-setting',
  ],
  'HTTP to a FastCGI server': [
    { proxy: passing('proxy_pass http://app:9000'), app: nginx('listen 9000;') },
    { app: { image: 'php:8.3-fpm' } },
    'partly other-protocol',
  ],
  'a cache on its loopback address': [
    { app: client({ CACHE_URL: 'redis://cache' }), cache: redis('0.0.0.0') },
    { cache: redis('127.0.0.1') },
    'fails loopback-only',
  ],
  'an nginx on its loopback address': [
    { proxy: passing('proxy_pass http://app'), app: nginx('listen 80;') },
    { app: nginx('listen 127.0.0.1:80;') },
    'fails loopback-only',
  ],
  'a database on its loopback address': [
    { app: client({ PGHOST: 'db', PGPORT: '5432' }), db: postgres() },
    { db: postgres({ command: 'postgres -c listen_addresses=localhost' }) },
    'fails loopback-only',
  ],
  'a port variable, which only a bare name takes': [
    { app: client({ API_URL: 'http://api/', API_PORT: '81' }), api: whoami() },
    { app: client({ API_HOST: 'api', API_PORT: '81' }) },
    'fails port-not-served',
  ],
  'a name in a mounted file': [
    { app: withFile('# was api:81\r\nimage: api:2024\r\ntargets: ["api:80", "other:80"]\r\n'), api: whoami() },
    { api: away },
    'fails no-shared-network',
  ],
};

it.each(Object.entries(faults))('a request shows %s', async (_, [sound, change, result]) => {
  expect(resultsOf(await triedIn(sound))).toEqual(new Set(['works']));
  expect(summaries(await triedIn({ ...sound, ...change }))).toContain(result);
});

const haproxy = (options: string, section = '') => ({
  image: 'haproxy:3.0',
  files: {
    '/usr/local/etc/haproxy/haproxy.cfg': `${section}\nlisten web\n mode http\n bind :80\n server a app:80 ${options}\n`,
  },
});
const labelled = (label: string, site = routedSite('web')) => ({
  ...site,
  deploy: { labels: [...site.deploy.labels, label] },
});
const lacking = (word: string, site = routedSite('web')) => ({
  ...site,
  deploy: { labels: site.deploy.labels.filter((label) => !label.includes(word)) },
});
const brokenBy = (name: string): Services => ({ ...faults[name]![0], ...faults[name]![1] });

/** Each case has a broken stack, the printed fix, and the edit that a user makes from the words that the fix has. */
const repairs: readonly (readonly [RegExp, Services, (...words: string[]) => Services])[] = [
  [
    /Add "(.+)" to the ports of .*s_proxy/,
    brokenBy('an entry point that is not published'),
    (port) => ({ proxy: traefikWith([secure], { ports: ['80:80', port] }) }),
  ],
  [
    /Change the published port 443 .* to "(.+)"/,
    { proxy: traefikWith([secure], { ports: ['443:80'] }), web: secureSite },
    (port) => ({ proxy: traefikWith([secure], { ports: [port] }) }),
  ],
  [
    /route with TLS for (\S+) on port 443/,
    brokenBy('a redirect to an entry point that lacks the route'),
    (host) => ({
      web: routedSite(
        'web',
        { entrypoints: 'web' },
        { 'routers.tls.rule': `Host(\`${host}\`)`, 'routers.tls.tls': true },
      ),
    }),
  ],
  [
    /use the full name (\w+)/,
    {
      app: client({ API_URL: 'http://rest' }),
      api: whoami({ networks: { default: {}, back: { aliases: ['rest'] } } }),
    },
    (name) => ({ app: client({ API_URL: `http://${name}` }) }),
  ],
  [/Remove the redirect from/, brokenBy('a server that redirects in a loop'), () => ({ web: secureSite })],
  [/Remove the redirect, or/, brokenBy('a redirect to a port that nothing serves'), () => ({ web: routedSite('web') })],
  [
    /route (\w+) a higher priority/,
    brokenBy('a rule that hides another'),
    (name) => ({ [name]: routedSite(name, { ...api, priority: '101' }) }),
  ],
  [
    /different names after "traefik.http.services."/,
    brokenBy('two sites that share the name of a Traefik service'),
    () => ({ blog: routedSite('blog') }),
  ],
  [/health checks to a path that/, brokenBy("a page that Traefik's health check lacks"), () => ({ web: checked('/') })],
  [
    /the labels that .*constraint/,
    brokenBy("a service that doesn't meet Traefik's constraints"),
    () => ({ web: labelled('zone=public') }),
  ],
  [
    /Add the label (traefik\.enable\S+)/,
    { proxy, web: lacking('enable') },
    (label) => ({ web: labelled(label, lacking('enable')) }),
  ],
  [
    /Add the label (\S+\.port)/,
    { proxy, web: lacking('port') },
    (label) => ({ web: labelled(`${label}=80`, lacking('port')) }),
  ],
  [
    /s_login is on .*s_(\w+)/,
    brokenBy('a login server on another network'),
    (network) => ({ proxy: traefik({ networks: ['default', network] }) }),
  ],
  [
    /service name instead of 127.0.0.1/,
    { proxy: passing('proxy_pass http://127.0.0.1:3000'), app: nginx('listen 3000;') },
    () => ({ proxy: passing('proxy_pass http://app:3000') }),
  ],
  [/(0\.0\.0\.0)/, brokenBy('a cache on its loopback address'), (address) => ({ cache: redis(address) })],
  [
    /Add "(resolver .+)"/,
    { proxy: passing('set $to app; proxy_pass http://$to'), app: whoami() },
    (line) => ({ proxy: passing(`${line} set $to app; proxy_pass http://$to`) }),
  ],
  [
    /HAProxy resolve.*?(resolvers \w+)/,
    { proxy: haproxy('init-addr none'), app: whoami() },
    (words) => ({ proxy: haproxy(`init-addr none ${words}`, `${words}\n nameserver dns 127.0.0.11:53`) }),
  ],
];

it.each(repairs)('the request works after the fix %s', async (pattern, broken, edit) => {
  const fixes = (await triedIn(broken)).flatMap(({ result, fix }) => (result === 'fails' && fix ? english(fix) : []));
  expect(fixes.join('\n')).toMatch(pattern);

  const words = pattern.exec(fixes.join('\n'))!.slice(1);
  expect(resultsOf(await triedIn({ ...broken, ...edit(...words) }))).toEqual(new Set(['works']));
});

const withBackup =
  'upstream all { server app; server spare:81 backup; } server { listen 80; location / { proxy_pass http://all; } }';
const quiet: Readonly<Record<string, readonly [Services, ...string[]]>> = {
  'a password': [{ proxy, web: behind('basicauth.users', 'a:b') }, 'works behind-login'],
  'a proxy without published ports': [
    { proxy: traefik({ ports: [] }), web: routedSite('web') },
    'partly unpublished-port',
  ],
  'a proxy behind a tunnel that publishes another port': [
    { proxy: traefikWith([secure]), web: secureSite, tunnel: { image: 'acme/cloudflared' } },
    'partly unpublished-port',
  ],
  'an idle backup server': [
    { proxy: nginx('', { files: { '/etc/nginx/conf.d/default.conf': withBackup } }), app: whoami(), spare: whoami() },
    'works',
    'not checked backup-server',
  ],
  'a page that an imitated program lacks': [{ proxy, api: { ...routedSite('api', api), files: {} } }, 'works'],
  'a health check of an unknown program': [{ proxy, web: { ...checked('/gone'), image: 'acme/web' } }, 'partly'],
  'two versions behind one route': [{ proxy, blue: routedSite('web'), green: routedSite('web') }, 'works', 'works'],
  'an address in a document': [{ app: withFile('See http://api/', '/app/README.md'), api: away }, 'not checked'],
};

it.each(Object.entries(quiet))('%s is no failure', async (_, [services, ...results]) => {
  expect(summaries(await triedIn(services))).toEqual(results);
});

describe('the result of a connection', () => {
  it('has the hops through two proxies', async () => {
    const tried = await triedIn({
      proxy,
      web: { ...routedSite('web'), ...passing('proxy_pass http://app') },
      app: whoami(),
    });

    expect(tried.find(({ kind }) => kind === 'route')).toMatchObject({
      url: 'http://web.test/',
      hops: [
        { host: 'web.test', port: 80, service: 's_proxy' },
        { port: 80, service: 's_web' },
        { host: 'app', port: 80, service: 's_app' },
      ],
    });
  });

  it("names a port that contradicts an unknown image's own, and isn't counted as working", async () => {
    const tried = await triedIn({
      app: client({ A_URL: 'http://a:8080', B_URL: 'http://b:8080', C_URL: 'http://a:3000', DB_HOST: 'nas' }),
      a: client({ PORT: '3000' }),
      b: client({}, { healthcheck: { test: 'curl -f http://localhost:4000/up' } }),
    });

    expect(reasonLines(tried.filter(({ result, isPartial }) => result !== 'works' || isPartial)).map(english)).toEqual([
      's_app → a:8080 (A_URL): The connection uses port 8080, but s_a has PORT=3000. Use port 3000, or make sure that s_a listens on the port of the connection.',
      's_app → b:8080 (B_URL): The connection uses port 8080, but the health check of s_b uses 4000. Use port 4000, or make sure that s_b listens on the port of the connection.',
      expect.stringContaining('s_app → nas (DB_HOST): No service has the name nas.'),
    ]);
  });
});
