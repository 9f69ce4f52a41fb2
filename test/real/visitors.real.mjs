// Compares the wait's verdict with what visitors get through real proxies.
import assert from 'node:assert/strict';
import { until } from '../ui/until.mjs';
import { tryRun } from './lib/machine.mjs';
import { curlOutside, loadProxyImages, proxyImages } from './lib/proxy-images.mjs';

const settings = {
  site: 'server { listen 80; location /shop/ok { return 200; } location /shop/bad { return 500; } }',
  nginx:
    'server { listen 80; resolver 127.0.0.11 ipv6=off; set $to http://site:80; location /shop/ { proxy_pass $to; } }',
  caddy: ':80 {\n log\n reverse_proxy /shop/* site:80\n}\n',
};
const ports = { traefik: 8001, json: 8002, nginx: 8003, caddy: 8004 };
const nginxFile = '/etc/nginx/conf.d/default.conf';

const proxy = (name, more) => ({
  ports: [{ target: 80, published: ports[name], mode: 'host' }],
  deploy: { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } },
  ...more,
});
const traefik = (name, ...flags) =>
  proxy(name, { image: proxyImages.traefik, command: ['--entrypoints.web.address=:80', '--accesslog=true', ...flags] });

const fileRoute = `http:
  routers: {filed: {rule: "PathPrefix(\`/shop\`)", service: filed}}
  services: {filed: {loadBalancer: {servers: [{url: "http://site:80"}]}}}
`;
const labels = [
  'traefik.enable=true',
  'traefik.http.routers.site.rule=PathPrefix(`/shop`)',
  'traefik.http.services.site.loadbalancer.server.port=80',
];

const services = {
  site: {
    image: proxyImages.nginx,
    configs: [{ source: 'site', target: nginxFile }],
    deploy: { endpoint_mode: 'dnsrr', labels },
  },
  traefik: {
    ...traefik('traefik', '--providers.swarm.exposedbydefault=false'),
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
  },
  json: {
    ...traefik('json', '--accesslog.format=json', '--providers.file.filename=/routes.yml'),
    configs: [{ source: 'fileRoute', target: '/routes.yml' }],
  },
  nginx: proxy('nginx', { image: proxyImages.nginx, configs: [{ source: 'nginx', target: nginxFile }] }),
  caddy: proxy('caddy', { image: proxyImages.caddy, configs: [{ source: 'caddy', target: '/etc/caddy/Caddyfile' }] }),
};

export default async function test(swarm, step) {
  const urlOf = (port, page) => `http://${swarm.nodes[0].address}:${port}/shop/${page}?visitor=anna`;

  async function visit(page, status, times = 1) {
    for (const port of Object.values(ports)) {
      const command = [...curlOutside(swarm), '-sI', '--max-time', '10', ...Array(times).fill(urlOf(port, page))];
      await until(
        async () => (await tryRun(command)).out.startsWith(`HTTP/1.1 ${status}`),
        `${status} on ${port}`,
        180_000,
      );
    }
  }

  async function wait(status, ...more) {
    const result = await swarm.swarmscopeOutside('doctor', '--wait', 's', ...more);
    assert.equal(result.status, status, result.err + result.out);
    assert.doesNotMatch(result.out, /anna|192\.168\.99\.1\b/);
    return result.out;
  }

  await step('the wait fails while the access logs of Traefik, nginx and Caddy end with errors', async () => {
    const configs = Object.entries({ ...settings, fileRoute }).map(([name, text]) => [
      name,
      { file: swarm.write(`${name}.conf`, text) },
    ]);
    await loadProxyImages(swarm);
    await swarm.deploy('s', JSON.stringify({ services, configs: Object.fromEntries(configs) }));
    for (const name of Object.keys(services)) await swarm.replicas(`s_${name}`, '1/1');

    await visit('ok', 200);
    await visit('bad', 500, 6);
    const report = await wait(1, '--fail-on', 'harm');
    for (const name of Object.keys(ports)) assert.match(report, new RegExp(`log of s_${name} shows .*6 × 500`));

    await visit('ok', 200);
    assert.match(await wait(0, '--fail-on', 'harm'), /^The stack s is well.*\n {2}Good answers from/);
  });

  await step('the wait asks the sites of --url, and fails for the one that gives 404', async () => {
    const sound = ['--url', urlOf(ports.traefik, 'ok')];
    assert.match(await wait(0, ...sound), /Good answers from \S+shop\/ok: (\d+) of \1 /);

    const report = await wait(1, ...sound, '--url', urlOf(ports.traefik, 'gone'));
    assert.match(report, /^error: Requests to \S+gone still fail, with 404/m);
    assert.doesNotMatch(report, /ok still fail/);
  });
}
