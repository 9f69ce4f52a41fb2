// Deploys releases behind real Traefik while visitors come, and checks that "well" means that they get their pages.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../ui/until.mjs';
import { tryRun } from './lib/machine.mjs';
import { curlOutside, loadProxyImages, proxyImages } from './lib/proxy-images.mjs';

const onManager = { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } };

const servicesWith = (hosts) => ({
  traefik: {
    image: proxyImages.traefik,
    command: [
      '--entrypoints.web.address=:80',
      '--accesslog=true',
      '--providers.swarm.exposedbydefault=false',
      '--providers.swarm.refreshseconds=2',
    ],
    ports: [{ target: 80, published: 80, mode: 'host' }],
    volumes: ['/var/run/docker.sock:/var/run/docker.sock'],
    deploy: onManager,
  },
  site: {
    image: proxyImages.nginx,
    configs: [{ source: 'site', target: '/etc/nginx/conf.d/default.conf' }],
    healthcheck: { test: ['CMD', 'true'], interval: '3s' },
    deploy: {
      ...onManager,
      replicas: 2,
      update_config: { order: 'start-first' },
      labels: [
        'traefik.enable=true',
        `traefik.http.routers.site.rule=${hosts.map((host) => `Host(\`${host}\`)`).join(' || ')}`,
        'traefik.http.services.site.loadbalancer.server.port=80',
      ],
    },
  },
});

export default async function test(swarm, step) {
  async function deploy(status, { hosts, checkout = 200 }, ...options) {
    const settings = `server { listen 80; location / { return 200; } location /checkout { return ${checkout}; } }`;
    const configs = { site: { file: swarm.write('site.conf', settings) } };
    const file = swarm.write('s.yml', JSON.stringify({ services: servicesWith(hosts), configs }));

    const { status: actual, out, err } = await swarm.swarmscope('deploy', '--yes', '--stack', 's', file, ...options);
    assert.equal(actual, status, out + err);
    return out + err;
  }

  function ask(host, ...paths) {
    const urls = paths.map((path) => `http://${swarm.nodes[0].address}${path}`);
    return tryRun([...curlOutside(swarm), '-sI', '--max-time', '2', '--header', `Host: ${host}`, ...urls]);
  }
  const untilServed = () => until(async () => (await ask('shop.test', '/')).out.startsWith('HTTP/1.1 200'), 'the site');

  let isOpen = true;
  /** Visitors use one of the names, and a scanner uses none. */
  async function visit() {
    for (let round = 0; isOpen; round++, await sleep(700)) {
      await ask('shop.test', '/', '/about', round % 3 ? '/cart' : '/checkout');
      if (round % 5 === 0) await ask('scanner.test', '/', `/old${round}.php`);
    }
  }

  try {
    await step('the plan stops a release that loses the only host name, which is in use', async () => {
      await loadProxyImages(swarm);
      await deploy(0, { hosts: ['shop.test'] }, '--detach');
      await untilServed();
      void visit();
      await sleep(12_000);

      assert.match(await deploy(1, { hosts: ['staging.test'] }), /Visitors use shop\.test.*Nothing was sent/s);
    });

    await step("a second name passes, beside a scanner's 404s", async () => {
      const report = await deploy(0, { hosts: ['shop.test', 'store.test'] }, '--min-uptime', '15s');
      assert.match(report, /is well.*Good answers from shop\.test/s);
    });

    await step("the wait and doctor fail for a lost name whose use the log didn't show", async () => {
      const report = await deploy(1, { hosts: ['staging.test', 'store.test'] });
      assert.match(report, /^Plan .*a host name is no longer served.*^shop\.test is down\./ms);
      assert.doesNotMatch(report, /staging\.test.*\b200\b/);
      assert.match((await swarm.swarmscope('doctor')).out, /^shop\.test is down\..*no longer reach s_site/s);

      await deploy(0, { hosts: ['shop.test', 'store.test'] }, '--detach');
      await untilServed();
    });

    await step('a page that fails only on the new tasks fails the release', async () => {
      const report = await deploy(1, { hosts: ['shop.test', 'store.test'], checkout: 500 });
      assert.match(report, /^Requests to shop\.test\/checkout fail\./m);
    });
  } finally {
    isOpen = false;
  }
}
