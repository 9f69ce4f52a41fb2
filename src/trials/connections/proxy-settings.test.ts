import { describe, expect, it } from 'vitest';
import '../../imitations/guests/install';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import type { Services } from './testing/stacks';
import { openSwarm, routed, routedSite, traefik, traefikWith, whoami } from './testing/stacks';
import { compareAroundChange, tryAll, whenListening } from './try-all';

useShellLibrary();

/** Returns a line for each route, with the host that a route in a file leads to. */
async function routesOf(services: Services): Promise<string[]> {
  const { trial, deploy } = await openSwarm();
  await deploy(services);

  const all = await tryAll(await whenListening(trial), () => true);
  return all
    .filter(({ kind }) => kind === 'route' || kind === 'upstream')
    .map(
      ({ kind, host, result, isPartial }) => `${kind === 'upstream' ? `${host} ` : ''}${isPartial ? 'partly' : result}`,
    );
}

describe('a proxy that a shell starts', () => {
  const flags = [...traefik().command, '--providers.file.filename=/shared.yml'];
  const files = { '/shared.yml': 'http: {middlewares: {small: {compress: {}}}}' };

  it.each([
    ['arguments', { entrypoint: ['sh', '-c', 'export A=b && exec traefik "$@"', '--'], command: flags }],
    [
      'its script',
      {
        entrypoint: ['sh', '-c'],
        command: [`FILE=/shared.yml; traefik ${flags.join(' ').replace('/shared.yml', '$FILE')}`],
      },
    ],
  ])('reads the flags in %s', async (_, start) => {
    const routes = await routesOf({
      proxy: traefik({ ...start, files }),
      a: routedSite('a', { middlewares: 'small@file' }),
      b: routedSite('b', { middlewares: 'smal@file' }),
    });
    expect(routes).toEqual(['works', 'fails']);
  });

  it('reads the file that the script gives HAProxy', async () => {
    const text = 'defaults\n  mode http\nfrontend in\n  bind :80\n  default_backend b\nbackend b\n  server one a:81\n';
    const command = ['sh', '-c', 'sleep 20; exec haproxy -f /own.cfg'];
    const proxy = { image: 'haproxy:3.0', command, ports: ['80:80'], files: { '/own.cfg': text } };
    expect(await routesOf({ proxy, a: { image: 'nginx:1.27' } })).toEqual(['a fails']);
  });
});

describe('a setting of Traefik', () => {
  it.each<[string, ...string[]]>([
    ['works', 'ratelimit.average=9', 'ratelimit.sourcecriterion.ipstrategy.depth=1'],
    ['works', 'passtlsclientcert.pem=true'],
    ['fails', 'ratelimit.sourcecriterion.ipstrategy.deep=1'],
    ['partly', 'ratelimit.sourcecriterion.ipstrategy.depth=1', 'ratelimit.sourcecriterion.requesthost=true'],
    ['partly', 'headers.allowedhosts=other.test'],
    ['partly', 'compress.encodings=rar'],
  ])('leaves a route that %s with %s', async (result, ...options) => {
    const labels = Object.fromEntries(options.map((option) => `middlewares.m.${option}`.split('=')));
    const proxy = traefik({ image: 'traefik:v3.6.7' });
    expect(await routesOf({ proxy, a: routedSite('a', { middlewares: 'm' }, labels) })).toEqual([result]);
  });

  it.each([
    ['modern@file', 'works'],
    ['mutual@file', 'partly'],
    ['absent@file', 'partly'],
  ])('in the TLS options %s: %s', async (name, result) => {
    const text =
      'tls: {options: {modern: {minVersion: VersionTLS13}, mutual: {clientAuth: {clientAuthType: RequireAnyClientCert}}}}';
    const flags = ['--entrypoints.tls.address=:443', '--providers.file.filename=/tls.yml'];
    const proxy = traefikWith(flags, { ports: ['443:443'], files: { '/tls.yml': text } });
    expect(await routesOf({ proxy, a: routedSite('a', { entrypoints: 'tls', 'tls.options': name }) })).toEqual([
      result,
    ]);
  });
});

describe('on an invented swarm', () => {
  async function resultsOf(services: Services) {
    const { trial, deploy } = await openSwarm();
    const compare = await compareAroundChange(trial);
    await deploy(services);
    return (await compare()).connections.filter(({ kind }) => kind === 'route').map(({ result }) => result);
  }

  it.each([
    ['elsewhere', 'not checked'],
    ['gallerry', 'fails'],
  ])('a file’s route to the service %s@swarm: %s', async (name, result) => {
    const text = `http: {routers: {r: {rule: "Host(\`r.test\`)", service: ${name}@swarm}}}`;
    const proxy = traefikWith(['--providers.file.filename=/r.yml'], { files: { '/r.yml': text } });
    expect(await resultsOf({ proxy, gallery: whoami() })).toEqual([result]);
  });

  it('a redirect that loses a host doesn’t fail a route which Traefik named itself', async () => {
    const flags = ['--entrypoints.tls.address=:443', '--entrypoints.web.http.redirections.entrypoint.to=tls'];
    const proxy = traefikWith(flags, { ports: ['80:80', '443:443'] });
    const unnamed = whoami(routed(80, { 'traefik.http.routers.app.rule': undefined }));
    expect(await resultsOf({ proxy, a: routedSite('a'), unnamed })).toEqual(['fails', 'not checked']);
  });
});

describe('nginx’s map', () => {
  function mapped(map: string, ...names: string[]) {
    const server = (name: string) =>
      `server { listen 80; server_name ${name}; location / { set $to $target; proxy_pass http://$to; } }`;
    const text = `resolver 127.0.0.11; map ${map} ${names.map(server).join(' ')}`;
    return routesOf({
      proxy: {
        image: 'nginx:1.27',
        ports: ['80:80'],
        networks: ['front'],
        files: { '/etc/nginx/conf.d/default.conf': text },
      },
      blog: whoami({ networks: ['front'] }),
      shop: whoami({ networks: ['back'] }),
    });
  }

  it.each<[string, string, string[], string[]]>([
    [
      'a server for each name',
      '$host $target { A.test blog; b.test shop; }',
      ['a.test', 'b.test'],
      ['blog works', 'shop fails'],
    ],
    ['one server for all names', '$host $target { a.test blog; b.test shop; }', ['_'], ['blog works', 'shop fails']],
    ['a mask', '$host $target { hostnames; *.test shop; *.a.test blog; }', ['www.a.test'], ['blog works']],
    ['a capture', '$host $target { ~^(?<app>[a-z]+).test$ $app:80; }', ['blog.test'], ['blog works']],
    ['a forgotten name', '$host $target { a.test blog; }', ['b.test'], ['b.test fails']],
    ['more results than names', '$host $target { a.test blog; ~^x shop; }', ['_'], ['blog partly']],
    ['another part of the request', '$http_x_app $target { default blog; new shop; }', ['a.test'], ['not checked']],
  ])('with %s', async (_, map, names, expected) => {
    expect(await mapped(map, ...names)).toEqual(expected);
  });
});
