// Follows an operator's workflow in the packaged extension. The real `docker` confirms everything that the editor shows
// or does.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { connect } from '../ui/real-engine.mjs';

export const options = { theme: 'dark', viewport: { width: 1366, height: 768 } };

const shop = `services:
  web:
    image: acme/web:1
    deploy: {replicas: 2}
  payments:
    image: acme/web:1
    command: [sh, -c, 'echo "FATAL: DATABASE_URL is missing"; exit 3']
`;

const blog = `services:
  site:
    image: acme/web:2
    environment: {GREETING: hello}
    deploy: {replicas: 2}
`;

const calls = `services:
  caller:
    image: acme/web:1
    environment: {API_URL: 'http://api', STORE_URL: 'http://store'}
    networks: [front]
    deploy: {placement: {constraints: [node.role==manager]}}
  api: {image: busybox, command: httpd -f -p 80, networks: [front], deploy: {endpoint_mode: dnsrr}}
  store: {image: busybox, command: httpd -f -p 80, networks: [back], deploy: {endpoint_mode: dnsrr}}
networks: {front: {}, back: {}}
`;

export default async function test(swarm, step, workbench) {
  const inspect = (service, template) => swarm.docker('service', 'inspect', '--format', template, service);

  await step('the editor connects to a real swarm and lists the same nodes as docker node ls', async () => {
    await swarm.deploy('shop', shop);
    await workbench.openContainer('Swarmscope');
    await connect(workbench, swarm.nodes[0].socket);
    const listed = await swarm.docker('node', 'ls', '--format', '{{.Hostname}} {{.ManagerStatus}}');
    const leaders = listed.split('\n').filter((line) => line.endsWith('Leader'));
    assert.deepEqual(leaders, ['swarm-1 Leader']);
    for (const { name } of swarm.nodes) await workbench.row('Nodes', name);
    const rows = await workbench.rowTexts('Nodes');
    assert.deepEqual(
      rows.filter((row) => /leader/i.test(row)).map((row) => row.split(' ')[0]),
      ['swarm-1'],
    );
  });

  await step("a crashing service's row shows the exit code that docker reports", async () => {
    await swarm.replicas('shop_web', '2/2');
    await workbench.row('Services', /^web\s*2\/2/);
    const errors = () => swarm.docker('service', 'ps', '--no-trunc', '--format', '{{.Error}}', 'shop_payments');
    await workbench.until(async () => (await errors()).includes('non-zero exit (3)'), 'a crash');
    await workbench.row('Services', /^payments.*with 3\b.*0\/1/);
    await workbench.shot('sick');
  });

  await step("a crashing service's page has its exit code and its log", async () => {
    await (await workbench.row('Services', /^payments.*exits with 3/)).locator('.label-name').click();
    const page = await workbench.webview('#service h1');
    await page.locator('#log', { hasText: /\d payments\.1 \| FATAL: DATABASE_URL is missing/ }).waitFor();
    await page.locator('#tasks', { hasText: 'non-zero exit (3)' }).waitFor();
    await workbench.shot('page');
    await workbench.themeOfShots('light');
    await workbench.shot('page-light');
  });

  await step('Show Logs shows the line that docker service logs prints', async () => {
    assert.match(await swarm.docker('service', 'logs', 'shop_payments'), /FATAL: DATABASE_URL is missing/);
    // From the second crash on, the stack's row stays the same. VS Code loses a click's row while it refreshes the parent.
    await workbench.row('Services', /^shop\s*2\/3 · 1 problem$/);
    await workbench.row('Services', /^payments.*exits with 3/);
    await workbench.rowAction('Services', /^payments/, 'Show Logs');
    await workbench.outputShows(/FATAL:\sDATABASE_URL\sis\smissing/);
    await workbench.shot('log');
    await swarm.docker('service', 'rm', 'shop_payments');
  });

  await step('Scale Service changes the real swarm only after the user confirms', async () => {
    await workbench.runCommand('Swarmscope: Scale Service…', 'shop_web');
    await workbench.answer('Number of tasks', '3');
    assert.match(await workbench.dialogText('Change the service shop_web?'), /2 → 3/);
    assert.equal(await inspect('shop_web', '{{.Spec.Mode.Replicated.Replicas}}'), '2');
    await workbench.dialog('Change the service shop_web?', 'Continue');
    await swarm.replicas('shop_web', '3/3');
    await workbench.row('Services', /^web\s*3\/3/);
  });

  await step('Roll Back Service undoes an update made with the docker CLI', async () => {
    const update = ['--update-parallelism', '0', '--rollback-parallelism', '0', '--image', 'acme/web:2'];
    await swarm.docker('service', 'update', '--quiet', ...update, 'shop_web');
    await workbench.hoverShows('Services', /^web\s*3\/3/, 'acme/web:2');
    await workbench.rowMenu('Services', /^web\s*3\/3/, 'Roll Back Service');
    await workbench.dialog('Roll back the service shop_web?', 'Roll Back');
    await workbench.until(
      async () => (await inspect('shop_web', '{{.UpdateStatus.State}}')) === 'rollback_completed',
      'the rollback',
      120_000,
    );
    const images = await swarm.docker(
      'service',
      'ps',
      '-f',
      'desired-state=running',
      '--format',
      '{{.Image}}',
      'shop_web',
    );
    assert.deepEqual(images.split('\n'), Array(3).fill('acme/web:1'));
    await workbench.hoverShows('Services', /^web\s*3\/3/, 'acme/web:1');
  });

  await step('Deploy creates the same service spec as docker stack deploy', async () => {
    fs.writeFileSync(path.join(workbench.folder, 'blog-stack.yml'), blog);
    await workbench.clearNotifications();
    await workbench.openFile('blog-stack.yml');
    await workbench.until(async () => (await workbench.lenses()).some((lens) => lens.startsWith('Deploy')), 'Deploy');
    await shotInBothThemes(workbench, 'lens');
    await workbench.lens('Deploy');
    await workbench.answer('Name of the stack', 'blog');
    await workbench.dialog('Deploy the stack blog?', 'Deploy');
    await swarm.replicas('blog_site', '2/2');
    await workbench.row('Services', /^site\s*2\/2/);
    await workbench.notification('0 of 1 services are ready');
    await workbench.shot('waiting');
    await awaitResult(workbench, 'The stack blog is deployed');
    await workbench.shot('deployed');
    const ours = JSON.parse(await inspect('blog_site', '{{json .Spec}}'));
    await swarm.deploy('blog', blog);
    assert.deepEqual(ours, JSON.parse(await inspect('blog_site', '{{json .Spec}}')));
  });

  await step('a failed deployment names its cause', () => deployMissingFolder(workbench));
  await step('the list of releases offers the way back', () => rollBackFromList(workbench));
  await step('the rollback gets its result, although the manager hangs during the wait', () =>
    outlastManager(swarm, workbench),
  );
  await step("the map's green and red arrows agree with a real task's requests", () => compareArrows(swarm, workbench));
  await step("the DNS panel's repair lets a real task reach a service by its short name", () =>
    applyRepair(swarm, workbench),
  );
}

async function shotInBothThemes(workbench, name) {
  await workbench.shot(`${name}-dark`);
  await workbench.themeOfShots('light');
  await workbench.shot(`${name}-light`);
  await workbench.themeOfShots('dark');
}

/** A wait may last longer than the workbench's usual timeout. */
async function awaitResult(workbench, text) {
  await workbench.until(async () => (await workbench.notifications()).some((one) => one.includes(text)), text, 120_000);
  return workbench.notification(text);
}

async function deployMissingFolder(workbench) {
  const broken = blog.replace('hello}', 'hi, API_TOKEN: Zq7xKv9w}\n    volumes: [/srv/missing:/data]');
  fs.writeFileSync(path.join(workbench.folder, 'blog-stack.yml'), broken);
  await workbench.editor.locator('.view-line', { hasText: '/srv/missing' }).waitFor();
  await workbench.lens('Deploy');
  await workbench.dialog('Deploy the stack blog?', 'Show Details');
  const details = await workbench.webview('a:text-is("Deploy")');
  await shotInBothThemes(workbench, 'details');
  await details.locator('a:text-is("Deploy")').click();

  const failure = await awaitResult(workbench, 'The deployment of blog has failed');
  assert.match(await failure.innerText(), /bind mount of \/srv\/missing, which doesn't exist/);
  await failure.getByText('Roll Back to Release 1').waitFor();
  await shotInBothThemes(workbench, 'failed');
  await workbench.clearNotifications();
}

async function rollBackFromList(workbench) {
  await workbench.rowAction('Services', /^blog/, 'Show Releases');
  const page = await workbench.webview('.release');
  const listed = await page.locator('main').innerText();
  assert.match(listed, /Release 2 failed.*GREETING: hello → hi.*Release 1 succeeded/s);
  assert.doesNotMatch(listed, /Zq7xKv9w/);
  await shotInBothThemes(workbench, 'releases');

  await page.locator('.release', { hasText: 'Release 1' }).getByText('Roll Back to This Release').click();
  const question = 'Roll back the stack blog to release 1?';
  await workbench.dialogText(question);
  await workbench.shot('rollback');
  await workbench.dialog(question, 'Roll Back');
  await workbench.notification('services are ready');
}

async function outlastManager(swarm, workbench) {
  const [manager] = swarm.nodes;
  // A manager that thaws may take nodes for down, which would pause an update that is still under way.
  const updateState = () => swarm.docker('service', 'inspect', '--format', '{{.UpdateStatus.State}}', 'blog_site');
  await workbench.until(async () => (await updateState()) === 'completed', 'the update to end');
  await manager.freeze();
  await workbench.notification('keeps waiting').finally(() => manager.thaw());
  await workbench.shot('hanging');
  await awaitResult(workbench, 'The stack blog is back at release 1');
  await workbench.webview('.release:has-text("Release 3 succeeded")');
  await shotInBothThemes(workbench, 'rolled-back');

  const template = '{{.Spec.TaskTemplate.ContainerSpec.Env}} {{len .Spec.TaskTemplate.ContainerSpec.Mounts}}';
  assert.equal(await swarm.docker('service', 'inspect', '--format', template, 'blog_site'), '[GREETING=hello] 0');
  const { out } = await swarm.swarmscope('history', '--stack', 'blog');
  assert.match(out, /^Release 3 .*succeeded, rollback to 1, running/);
}

async function sendRequest(swarm, service, host) {
  const caller = await swarm.docker('ps', '--quiet', '--filter', `name=${service}.`);
  return (await swarm.tryDocker('exec', caller, 'sh', '-c', `timeout 20 wget -O- http://${host}/ 2>&1`)).out;
}

async function applyRepair(swarm, workbench) {
  await swarm.docker('service', 'update', '--quiet', '--network-rm', 'calls_front', 'calls_store');
  const request = () => sendRequest(swarm, 'calls_caller', 'store');
  await workbench.until(async () => /bad address/.test(await request()), 'the name to be gone');

  await workbench.rowAction('Services', /^caller\s*can't reach store/, 'Ask DNS');
  const panel = await workbench.webview('#name');
  // While the map is testing again, the button has another label for the same repair.
  await panel.getByRole('button', { name: /^(?:Fix calls_caller → store|Connect calls_store)/ }).click();
  await workbench.pick('Choose a fix', 'Add calls_store to the network calls_front');
  assert.match(await workbench.dialogText('Add calls_store'), /calls_store gets the alias store on the network/);
  await workbench.shot('repair');
  await workbench.dialog('Add calls_store', 'Update');
  await workbench.until(async () => /404/.test(await request()), 'an answer from store');
}

async function compareArrows(swarm, workbench) {
  await swarm.deploy('calls', calls);
  for (const name of ['caller', 'api', 'store']) await swarm.replicas(`calls_${name}`, '1/1');
  const request = (host) => sendRequest(swarm, 'calls_caller', host);
  // The servers have no pages, so a 404 response proves that the connection works.
  const answers = (host) => workbench.until(async () => /404/.test(await request(host)), `an answer from ${host}`);

  await workbench.runCommand('Swarmscope: Show Map');
  const map = await workbench.webview('#counts');
  await map.locator('[data-view="connections"]').click();
  const arrow = (host, status) =>
    map.locator(`#map .arrow[data-status="${status}"][aria-label*="${host}"]`).waitFor({ state: 'attached' });

  await arrow('api', 'works');
  await answers('api');
  await arrow('store', 'fails');
  assert.match(await request('store'), /bad address/);
  await map.locator('#map-note', { hasText: /^Tested on a copy of the swarm .* ago/ }).waitFor();
  await workbench.row('Services', /can't reach store/);
  await workbench.shot('arrows');

  await swarm.deploy('calls', calls.replace('[back]', '[front]'));
  await arrow('store', 'works');
  await answers('store');
}
