// Replays the talk in VS Code using only the palette, the views and the DNS panel: TALK-9, 10, 11, 13, 14, 15, 16 and
// 18. Then kills the extension host and checks that nothing is lost.
import assert from 'node:assert/strict';
import { changeSettings, createService as makeService } from './web-service.mjs';

export const options = { theme: 'dark', viewport: { width: 1440, height: 900 }, settings: { 'swarmscope.speed': 10 } };

async function openNetworkOptions(workbench, name) {
  await workbench.question('Name of the network');
  await workbench.quickInput.fill(name);
  await workbench.question(`overlay ${name}`);
  await workbench.quickRow('More…').click();
}

async function createNetwork(workbench, { name, subnet = '', encrypted = false }) {
  await workbench.runCommand('Swarmscope: Create Network…');
  await openNetworkOptions(workbench, name);
  await workbench.pick('Driver that connects the containers', 'overlay');
  await workbench.answer('Addresses of the network', subnet);
  if (subnet) await workbench.answer('Address of the gateway', '');
  await workbench.pick('Options of the network', ...(encrypted ? ['Encrypted'] : []));
  await workbench.row('Networks', name);
}

/** Maps this walk's option names to their titles in the settings menu. */
const titles = {
  mode: 'Mode',
  replicas: 'Replicas',
  endpointMode: 'Endpoint mode',
  publish: 'Publish ports',
  env: 'Environment',
  reserveMemory: 'Reserve memory',
};

async function createService(workbench, { name, image, networks = [], ...settings }) {
  const named = Object.entries(settings).map(([key, value]) => [titles[key], String(value)]);
  await makeService(workbench, { name, image, networks, settings: Object.fromEntries(named) });
}

async function running(workbench, name, count) {
  const wanted = typeof count === 'number' ? `${count}/${count}` : count;
  await workbench.until(
    async () =>
      (await workbench.rowTexts('Services')).some((text) => text.startsWith(`${name} `) && text.includes(wanted)),
    `${name} to run ${wanted}`,
  );
}

/** Queries a name in the DNS panel from a service's container on a node, and returns the answer's text. */
async function ask(workbench, frame, { from, node, name, type = 'A' }) {
  const option = frame
    .locator(`#from optgroup[label="${node}"] option`, { hasText: new RegExp(`^${from}(\\.\\d+)? · `) })
    .first();
  await option.waitFor({ state: 'attached' });
  await frame.locator('#from').selectOption(await option.getAttribute('value'));
  await frame.locator('#name').fill(name);
  await frame.locator('#type').selectOption(type);
  const before = await frame.locator('#history li').count();
  await frame.locator('#form > button[data-text=ask]').click();
  await workbench.until(async () => (await frame.locator('#history li').count()) > before, `the answer to ${name}`);
  return frame.locator('#answer').innerText();
}

export default async function walk(workbench, step) {
  await createCollabnet(workbench, step);
  await compareEndpointModes(workbench, step);
  await deployGoDemo(workbench, step);
  const vip = await resolveNames(workbench, step);
  await scaleAndUpdate(workbench, step);
  await surviveRestart(workbench, step, vip);
}

async function createCollabnet(workbench, step) {
  await step('TALK-13: the side bar shows a swarm of three nodes', async () => {
    const began = Date.now();
    await workbench.openContainer('Swarmscope');
    for (const node of ['swarm-1', 'swarm-2', 'swarm-3']) await workbench.row('Nodes', node);
    console.log(`    from click to populated tree: ${Date.now() - began} ms`);
    assert.match((await workbench.rowTexts('Nodes'))[0], /swarm-1.*(leader|manager)/i);
    await workbench.shot('three-nodes');
  });

  await step('TALK-9: Create Network suggests /24 for a subnet without a prefix length', async () => {
    await workbench.runCommand('Swarmscope: Create Network…');
    await openNetworkOptions(workbench, 'collabnet');
    await workbench.pick('Driver that connects the containers', 'overlay');
    await workbench.question('Addresses of the network');
    await workbench.quickInput.fill('10.0.3.0');
    await workbench.quick.getByText('Press Enter to use 10.0.3.0/24').waitFor();
    await workbench.shot('subnet-offer');
    await workbench.press('Escape');
  });

  await step('TALK-9: Create Network makes an encrypted overlay network with a subnet', async () => {
    await createNetwork(workbench, { name: 'collabnet', subnet: '10.0.3.0/24', encrypted: true });
    const [row] = (await workbench.rowTexts('Networks')).filter((text) => text.startsWith('collabnet'));
    assert.match(row, /10\.0\.3\.0\/24/);
    assert.match(row, /encrypted/);
  });
}

async function compareEndpointModes(workbench, step) {
  await step('TALK-10: a DNSRR service converges to 5 of 5 tasks', async () => {
    await createService(workbench, {
      name: 'wordpressapp',
      image: 'nginx',
      replicas: 5,
      networks: ['collabnet'],
      endpointMode: 'dnsrr',
    });
    await workbench.shot('progress');
    await running(workbench, 'wordpressapp', 5);
    await workbench.shot('wordpressapp-dnsrr');
  });

  await step('TALK-10: Create Service refuses a name that already exists', async () => {
    await workbench.runCommand('Swarmscope: Create Service…');
    await workbench.question('Type a service name and choose an image');
    await workbench.quickInput.fill('wordpressapp nginx');
    await workbench.quickRow('nginx').click();
    await workbench.quick.getByText('exists already').waitFor();
    await workbench.press('Escape');
  });

  await step(
    'TALK-10: the DNSRR service is removed, and created again with a virtual IP and a published port',
    async () => {
      await workbench.rowMenu('Services', 'wordpressapp', 'Remove Service…');
      await workbench.until(
        async () => !(await workbench.rowTexts('Services')).some((text) => text.startsWith('wordpressapp')),
        'the service to go',
      );
      await createService(workbench, {
        name: 'wordpressapp',
        image: 'nginx',
        replicas: 5,
        networks: ['collabnet'],
        publish: '80:80/tcp',
      });
      await running(workbench, 'wordpressapp', 5);
      assert.ok(
        (await workbench.rowTexts('Services')).some(
          (text) => text.startsWith('wordpressapp') && text.includes('port 80'),
        ),
      );
    },
  );

  await step('TALK-11: Inspect shows one virtual IP for each network, ingress first', async () => {
    await workbench.rowMenu('Services', 'wordpressapp', 'Inspect');
    await workbench.activeTab('wordpressapp');
    await workbench.press('Mod+End');
    const text = await workbench.until(async () => {
      const lines = (await workbench.lines()).join('\n');
      return lines.includes('VirtualIPs') ? lines : undefined;
    }, 'VirtualIPs in the document');
    const addresses = [...text.matchAll(/"Addr": "([\d./]+)"/g)].map(([, address]) => address);
    assert.equal(addresses.length, 2);
    assert.match(addresses[0], /^10\.0\.0\./);
    assert.match(addresses[1], /^10\.0\.3\./);
    await workbench.shot('virtual-ips');
  });
}

async function deployGoDemo(workbench, step) {
  await step('TALK-14: go-demo runs on two new networks, and its database on one of them', async () => {
    await createNetwork(workbench, { name: 'proxy' });
    await createNetwork(workbench, { name: 'go-demo' });
    await createService(workbench, {
      name: 'go-demo-db',
      image: 'mongo',
      networks: ['go-demo'],
      reserveMemory: '100m',
    });
    await createService(workbench, {
      name: 'go-demo',
      image: 'vfarcic/go-demo',
      networks: ['go-demo', 'proxy'],
      env: 'DB=go-demo-db',
      reserveMemory: '50m',
    });
    await running(workbench, 'go-demo-db', 1);
    await running(workbench, 'go-demo', 1);
  });

  await step('TALK-15: the global service util runs one task on every node', async () => {
    await createService(workbench, {
      name: 'util',
      image: 'alpine sleep 1000000000',
      mode: 'global',
      networks: ['go-demo', 'proxy'],
    });
    await running(workbench, 'util', 3);
    await workbench.expand('Services', /^util/);
    await workbench.shot('util-tasks');
  });
}

/** Resolves the services' names from every node, and returns go-demo's virtual IP. */
async function resolveNames(workbench, step) {
  let vip = '';
  await step('TALK-15: service names resolve to their virtual IPs from the util container on every node', async () => {
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const frame = await workbench.webview('#name');
    for (const node of ['swarm-1', 'swarm-2', 'swarm-3']) {
      for (const name of ['go-demo', 'go-demo-db']) {
        const text = await ask(workbench, frame, { from: 'util', node, name });
        assert.match(text, /status: NOERROR/);
        const addresses = [...text.matchAll(/\sA\s+(\d+\.\d+\.\d+\.\d+)/g)].map(([, address]) => address);
        assert.equal(addresses.length, 1);
        if (name === 'go-demo') {
          assert.ok(vip === '' || vip === addresses[0], 'each node says the same');
          [vip] = addresses;
        }
        const tasks = await ask(workbench, frame, { from: 'util', node, name: `tasks.${name}` });
        assert.doesNotMatch(
          tasks,
          new RegExp(`\\b${addresses[0].replaceAll('.', '\\.')}$`, 'm'),
          'the virtual IP is no container’s address',
        );
      }
    }
    assert.match(await frame.locator('#trace').innerText(), /127\.0\.0\.11/);
    await workbench.shot('dns-panel');
    const unknown = await ask(workbench, frame, { from: 'util', node: 'swarm-2', name: 'wordpressapp' });
    assert.match(unknown, /NXDOMAIN/, 'a service of a network that the container is not in');
  });
  return vip;
}

async function scaleAndUpdate(workbench, step) {
  await step('TALK-16: after go-demo is scaled to five, tasks.go-demo resolves to five addresses', async () => {
    await (await workbench.row('Services', /^go-demo\s*1\//)).click();
    await workbench.rowMenu('Services', /^go-demo\s*1\//, 'Scale Service…');
    await workbench.answer('Number of tasks', '5');
    await running(workbench, 'go-demo', 5);
    const chosen = await workbench.row('Services', /^go-demo\s*5\//);
    assert.equal(
      await chosen.getAttribute('aria-selected'),
      'true',
      'the row that was clicked stays chosen while it changes',
    );
    const frame = await workbench.webview('#name');
    const text = await workbench.until(async () => {
      const answer = await ask(workbench, frame, { from: 'util', node: 'swarm-3', name: 'tasks.go-demo' });
      return [...answer.matchAll(/\sA\s+\d/g)].length === 5 ? answer : undefined;
    }, 'all five tasks in the names of swarm-3');
    assert.match(text, /ANSWER: 5/);
    await frame.locator('#name').fill('tasks.go-demo');
    await frame.locator('#more summary').click();
    await frame.locator('#times').fill('200');
    await frame.locator('#ask-many').click();
    await frame.locator('#spread caption', { hasText: '200' }).waitFor();
    assert.equal(await frame.locator('#spread .fill').count(), 5);
    await workbench.shot('distribution');
  });

  await step('TALK-18: a rolling update with a 5-second delay moves all tasks to go-demo 1.1', async () => {
    await workbench.rowMenu('Services', /^go-demo\s*5\//, 'Update Service… (Ports, Variables, Round Robin)');
    await changeSettings(workbench, { Image: 'vfarcic/go-demo:1.1', 'Update delay': '5s' });
    await workbench.pick('Press Enter to finish', 'Apply the changes');
    await workbench.hoverShows('Services', /^go-demo(?!-db)/, 'vfarcic/go-demo:1.1');
    await workbench.shot('update-running');
    await workbench.until(
      async () => (await workbench.rowTexts('Services')).some((text) => /^go-demo 5\/5(?! · updating)/.test(text)),
      'the new image on five tasks',
      120_000,
    );
    await workbench.shot('updated');
  });
}

async function surviveRestart(workbench, step, vip) {
  const everything = async () =>
    (await workbench.rowTexts('Services')).filter((text) => /^(go-demo|go-demo-db|util|wordpressapp) \d/.test(text));
  await step('the services, networks and DNS answers survive killing the extension host', async () => {
    const before = await everything();
    assert.equal(before.length, 4);
    await workbench.restart();
    await workbench.openContainer('Swarmscope');
    await workbench.row('Services', 'go-demo-db');
    await workbench.until(
      async () => JSON.stringify(await everything()) === JSON.stringify(before),
      'the same services as before',
    );
    await workbench.row('Networks', 'collabnet');
    await workbench.runCommand('Swarmscope: Ask DNS…');
    const frame = await workbench.webview('#name');
    assert.match(
      await ask(workbench, frame, { from: 'util', node: 'swarm-1', name: 'go-demo' }),
      new RegExp(`\\sA\\s+${vip.replaceAll('.', '\\.')}`),
    );
    await workbench.shot('after-kill');
  });
}
