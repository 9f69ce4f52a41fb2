// Compares the outages that `plan` states with the requests that fail behind a real Traefik.
import assert from 'node:assert/strict';
import { until } from '../ui/until.mjs';
import { loadProxyImages, proxyImages } from './lib/proxy-images.mjs';

const onManager = { endpoint_mode: 'dnsrr', placement: { constraints: ['node.role==manager'] } };
const first = { update_config: { order: 'start-first' } };

const proxy = {
  image: proxyImages.traefik,
  command: ['--providers.swarm.exposedByDefault=false', '--entryPoints.web.address=:80'],
  ports: [{ target: 80, published: 80, mode: 'host' }],
  volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro'],
  deploy: onManager,
};

const shapes = {
  plain: {},
  two: { deploy: { replicas: 2 } },
  first: { deploy: first },
  checked: { deploy: first, healthcheck: { test: 'true', interval: '5s' } },
  slow: { image: 'acme/slow:1' },
};
const names = Object.keys(shapes);

/** This server starts at once, and stops at SIGTERM. */
const command = ['sh', '-c', 'trap exit TERM; echo ok > /index.html; httpd -h /; sleep 9999 & wait'];

function stackText(release) {
  const sites = Object.entries(shapes).map(([name, { deploy, ...more }]) => {
    const labels = [
      'traefik.enable=true',
      `traefik.http.routers.${name}.rule=Host(\`${name}.test\`)`,
      `traefik.http.services.${name}.loadbalancer.server.port=80`,
    ];
    return [
      name,
      { image: 'acme/web:1', command, environment: { release }, deploy: { ...onManager, ...deploy, labels }, ...more },
    ];
  });
  return JSON.stringify({ services: { proxy, ...Object.fromEntries(sites) } });
}

export default async function test(swarm, step) {
  /** Asks each site about twice a second, and returns the seconds for which its requests failed. */
  async function measure(seconds) {
    const id = await swarm.docker('ps', '--quiet', '--filter', 'name=o_proxy.');
    const requests = names.map(
      (name) => `(timeout 4 wget -qO /dev/null --header "Host: ${name}.test" http://127.0.0.1/ || echo ${name}) &`,
    );
    const loop = `end=$(($(date +%s) + ${seconds})); while [ $(date +%s) -lt $end ]; do echo sent; ${requests.join(' ')} sleep 0.5; done; wait`;

    const lines = (await swarm.docker('exec', id, 'sh', '-c', loop)).split('\n');
    const count = (word) => lines.filter((line) => line === word).length;
    return names.map((name) => (seconds * count(name)) / count('sent'));
  }

  await step('the stated range holds for at least 8 of 10 rollouts', async () => {
    await loadProxyImages(swarm);
    const container = await swarm.docker('create', 'busybox');
    await swarm.docker('commit', '--change=HEALTHCHECK --interval=20s CMD true', container, 'acme/slow:1');
    await swarm.deploy('o', stackText(0));

    const misses = [];
    for (const release of [1, 2]) {
      await until(async () => (await measure(2)).every((lost) => lost === 0), 'all sites to answer', 120_000);
      const file = swarm.write('planned.yml', stackText(release));
      const { outages } = JSON.parse((await swarm.swarmscope('plan', '--stack', 'o', '--format', 'json', file)).out);
      const [lost] = await Promise.all([measure(50), swarm.deploy('o', stackText(release))]);

      for (const [index, name] of names.entries()) {
        const { minMilliseconds, maxMilliseconds } = outages.find(({ service }) => service === `o_${name}`);
        const real = Math.round(lost[index]) * 1_000;
        const line = `${name}: stated ${minMilliseconds} to ${maxMilliseconds} ms, measured ${real} ms`;
        console.log(line);
        if (!(real >= minMilliseconds && real <= maxMilliseconds)) misses.push(line);
      }
    }
    assert.ok(misses.length <= 2, misses.join('\n'));
  });
}
