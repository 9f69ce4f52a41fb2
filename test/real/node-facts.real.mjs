// Checks what `doctor`, `plan` and a real DNS lookup find on the workers' own engines.
import assert from 'node:assert/strict';
import path from 'node:path';
import esbuild from 'esbuild';
import { root } from '../../scripts/lib.mjs';
import { until } from '../ui/until.mjs';
import { run } from './lib/machine.mjs';
import { addNodeContexts } from './lib/ssh.mjs';

/** Does what *Ask from Everywhere* does, and prints the answers by the nodes' names. */
const lookupProgram = `import { lookUpInTasks } from './src/diagnosis/probe/ask';
import { withWritableSwarm } from './src/program/real-swarm';
const [host, service, name] = process.argv.slice(2);
withWritableSwarm({ host }, async (client, engines) => {
  const [nodes, tasks] = await Promise.all([client.nodes.list(), client.tasks.list({ service: [service], 'desired-state': ['running'] })]);
  const answers = await lookUpInTasks(client, engines, tasks.map(({ ID }) => ({ task: ID, name })));
  const nodeOf = ({ NodeID }) => nodes.find(({ ID }) => ID === NodeID).Description.Hostname;
  console.log(JSON.stringify(Object.fromEntries(tasks.map((task, at) => [nodeOf(task), answers[at].message ?? answers[at]]))));
});`;

const dropGossip = `for chain in INPUT OUTPUT; do for protocol in tcp udp; do for end in dport sport; do
  iptables -A $chain -p $protocol --$end 7946 -j DROP
done; done; done`;

const on = (node, more) => ({
  endpoint_mode: 'dnsrr',
  placement: { constraints: [`node.hostname==${node}`] },
  ...more,
});
const limit = { resources: { limits: { memory: '32M' } } };
const common = { image: 'acme/web:1', stop_grace_period: '1s' };

const services = {
  web: { ...common, deploy: { mode: 'global', endpoint_mode: 'dnsrr' } },
  sick: { ...common, healthcheck: { test: 'cat /ready', interval: '1s', retries: 2 }, deploy: on('swarm-2') },
  greedy: { ...common, command: 'tail /dev/zero', deploy: on('swarm-2', limit) },
  full: {
    ...common,
    command: ['sh', '-c', 'dd if=/dev/zero of=/dev/shm/a bs=1M count=29; exec sleep 9999'],
    deploy: on('swarm-2', limit),
  },
  caller: { ...common, environment: { API_URL: 'http://api:8080', WEB_URL: 'http://web:80' }, deploy: on('swarm-1') },
  api: { ...common, image: 'acme/bare:1', deploy: on('swarm-2') },
};
const store = (deploy) =>
  JSON.stringify({ services: { db: { ...common, volumes: ['data:/data'], deploy } }, volumes: { data: {} } });

/** Builds an image that has a server on port 3000, and no tool. */
async function buildBareImage(node) {
  const script = 'mkdir /only; cp /bin/busybox /only/httpd; rm -r /bin';
  await node.docker('run', '--name', 'bare', 'busybox', 'sh', '-c', script);
  await node.docker('commit', '--change', 'CMD ["/only/httpd", "-f", "-p", "3000"]', 'bare', 'acme/bare:1');
  await node.docker('rm', 'bare');
}

export default async function test(swarm, step) {
  const [, second, third] = swarm.nodes;
  const program = path.join(swarm.folder, 'lookup.cjs');
  const lookUp = async (service, name) =>
    JSON.parse(await run([process.execPath, program, swarm.host, service, name], swarm.processOptions));

  async function awaitReport(pattern, ...options) {
    let out = '';
    const matches = async () => {
      ({ out } = await swarm.swarmscope('doctor', 'shop', ...options));
      return pattern.test(out);
    };
    await until(matches, String(pattern), 60_000).catch((error) => assert.fail(`${error.message}\n${out}`));
    return out;
  }

  await step('doctor names the worker that it can’t reach', async () => {
    await buildBareImage(second);
    await swarm.deploy('shop', JSON.stringify({ services }));
    await swarm.deploy('store', store(on('swarm-2')));

    const out = await awaitReport(
      /didn't see swarm-2, so the report lacks the health checks of shop_sick.*docker context create/,
    );
    assert.doesNotMatch(out, /Output of the health check/);
  });

  await step('doctor finds a health check’s output and the memory on a worker', async () => {
    await addNodeContexts(swarm, (node) => node.host);

    const out = await awaitReport(/^(?=.*Output of the health check: cat: .*\/ready)(?=.*kernel killed the process)/s);
    assert.match(out, /shop_full uses 9\d% of its memory limit of 32M/);
    assert.doesNotMatch(out, /didn't see|probably at its memory limit/);
    await swarm.docker('service', 'rm', 'shop_sick', 'shop_greedy');
  });

  await step('plan finds the node that has the data of a service without tasks', async () => {
    await swarm.replicas('store_db', '1/1');
    await swarm.deploy('store', store({ endpoint_mode: 'dnsrr', replicas: 0 }));
    await until(async () => (await swarm.docker('service', 'ps', '--quiet', 'store_db')) === '', 'no task');

    const plan = async (node) =>
      (await swarm.swarmscope('plan', '-c', swarm.write('next.yml', store(on(node))), 'store')).out;
    assert.match(await plan('swarm-3'), /moves away from swarm-2/);
    assert.doesNotMatch(await plan('swarm-2'), /data-left-behind/);
  });

  await step('a lookup runs in the container, or beside one without tools', async () => {
    const stdin = { contents: lookupProgram, resolveDir: root };
    await esbuild.build({ stdin, outfile: program, bundle: true, platform: 'node', logLevel: 'error' });

    for (const { answers, command, hasNoPeers } of Object.values(await lookUp('shop_web', 'tasks.web')))
      assert.deepEqual([answers?.length, command, hasNoPeers], [3, 'nslookup -type=a tasks.web.', false]);

    const beside = (await lookUp('shop_api', 'tasks.web'))['swarm-2'];
    assert.equal(beside.answers?.length, 3, JSON.stringify(beside));
    assert.equal(await second.docker('ps', '--all', '--quiet', '--filter', 'label=swarmscope.probe'), '');
  });

  await step('the probe finds the port of a server without tools', async () => {
    const out = await awaitReport(
      /shop_api refuses connections on port 8080\. It listens on 3000\./,
      '--probe',
      '--yes',
    );
    assert.doesNotMatch(out, /shop_web refuses/);
  });

  await step('a node that is cut off from gossip knows only its own task', async () => {
    await third.shell(dropGossip);

    let found;
    const isCutOff = async () => {
      found = await lookUp('shop_web', 'tasks.web');
      return found['swarm-3'].answers?.length === 1 && found['swarm-1'].answers?.length === 2;
    };
    await until(isCutOff, 'the records to go', 90_000).catch(() => assert.fail(JSON.stringify(found)));
    assert.deepEqual([found['swarm-1'].hasNoPeers, found['swarm-3'].hasNoPeers], [false, true]);
  });

  await step('doctor, plan and deploy end while a node hangs', async () => {
    const file = swarm.write('next.yml', store(on('swarm-1')));
    await second.freeze();
    const results = await Promise.all([
      swarm.swarmscope('doctor', 'shop'),
      swarm.swarmscope('plan', '-c', file, 'store'),
      swarm.swarmscope('deploy', '--verbose', '-c', file, 'store'),
    ]);
    await second.thaw();
    for (const { out, err } of results)
      assert.match(out + err, /didn't see .*swarm-2.*(?:gave no answer|is down)|swarm-2 is down/);
  });
}
