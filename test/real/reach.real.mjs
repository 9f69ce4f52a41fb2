// Reaches the workers through real SSH servers: by a jump through the manager, and by their own contexts.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';
import { until } from '../ui/until.mjs';
import { shellWords } from './lib/engine.mjs';
import { tryRun } from './lib/machine.mjs';
import { addNodeContexts, readLogins, sshHostOf, startSsh } from './lib/ssh.mjs';

// VSCODE_CLI keeps a login shell from replacing the PATH, which has the swarm's own ssh.
export const options = ({ processOptions }) => ({
  viewport: { width: 1366, height: 768 },
  env: { PATH: processOptions.env.PATH, VSCODE_CLI: '1' },
});

const stack = `services:
  db:
    image: acme/db:1
    environment: {PLACE: '{{.Node.Hostname}}'}
    deploy: {mode: global, resources: {limits: {cpus: '0.25', memory: 128M}}}
`;

export default async function test(swarm, step, workbench) {
  const [manager, worker, other] = swarm.nodes;
  const program = shellWords([process.execPath, path.join(root, 'dist/swarmscope.js'), 'exec', '--context', 'prod']);
  const shell = (script) => tryRun(['sh', '-c', script], { ...swarm.processOptions, timeout: 60_000 });
  const exec = (words) => shell(`${program} ${words}`);
  const placeOf = (task, options = '') => exec(`${options} ${task} -- sh -c 'echo $PLACE; echo warning >&2; exit 7'`);
  const answerOf = (node) => ({ status: 7, out: `${node.name}\n`, err: 'warning\n' });
  const usageShows = async (hasText) => (await workbench.webview('#usage')).locator('#usage', { hasText }).waitFor();
  const hasNoSession = async (node) => (await node.shell('pgrep -f "dial-[s]tdio" || true')) === '';

  await step('logs in to no worker by itself, and says how to reach it', async () => {
    await Promise.all([startSsh(swarm), swarm.deploy('shop', stack)]);
    await swarm.docker('context', 'create', 'prod', '--docker', `host=${sshHostOf(manager)}`);
    await swarm.replicas('shop_db', '3/3');
    assert.deepEqual(await placeOf('shop_db.swarm-1'), answerOf(manager));

    const { status, err } = await placeOf('shop_db.swarm-2');
    assert.equal(status, 125);
    assert.match(
      err,
      /--via-manager, or run "docker context create swarm-2 --docker host=ssh:\/\/root@192.168.99.102"/,
    );
    assert.deepEqual(readLogins(worker), []);
  });

  await step('jumps through the manager to the one worker that it needs', async () => {
    assert.deepEqual(await placeOf('shop_db.swarm-2', '--via-manager'), answerOf(worker));
    assert.deepEqual(new Set(readLogins(worker)), new Set([manager.address]));
    assert.deepEqual(readLogins(other), []);
    for (const node of swarm.nodes) await until(() => hasNoSession(node), `the logins to ${node.name} to end`);
  });

  await step("accepts no unknown host key, and prints a command that reaches the node's sshd", async () => {
    const file = path.join(swarm.folder, 'ssh/known-hosts');
    const known = fs.readFileSync(file, 'utf8');
    fs.writeFileSync(file, known.replace(other.address, 'forgotten'));
    const { status, err } = await placeOf('shop_db.swarm-3', '--via-manager');
    assert.equal(status, 125);
    assert.match(err, /swarm-3 failed \(Host key verification failed\)/);

    fs.writeFileSync(file, known);
    assert.equal((await shell(`${/"(ssh .*)"/.exec(err)[1]} cat /etc/hostname`)).out, 'swarm-3\n');
  });

  await step("uses a node's context, and pipes a binary file both ways", async () => {
    await addNodeContexts(swarm);
    const bytes = randomBytes(5_000_000);
    swarm.write('in.bin', bytes);
    const sent = await exec(`shop_db.swarm-2 -- sh -c 'cat > /dump' < in.bin`);
    assert.deepEqual(sent, { status: 0, out: '', err: '' });
    assert.equal(readLogins(worker).at(-1), '192.168.99.1');

    await exec('shop_db.swarm-2 -- cat /dump > out.bin');
    await shell(`cat in.bin | ${program} shop_db.swarm-3 -- cat | cat > piped.bin`);
    for (const name of ['out.bin', 'piped.bin'])
      assert.ok(bytes.equals(fs.readFileSync(path.join(swarm.folder, name))));
  });

  await step('ends with its command or its reader, though input or output is endless', async () => {
    await swarm.docker('context', 'update', 'swarm-3', '--docker', `host=${other.host}`);
    for (const { name } of [worker, other])
      assert.deepEqual(await shell(`yes | ${program} shop_db.${name} -- head -n 1`), {
        status: 0,
        out: 'y\n',
        err: '',
      });
    await swarm.docker('context', 'update', 'swarm-3', '--docker', `host=${sshHostOf(other)}`);
    assert.deepEqual(await exec('shop_db.swarm-2 -- yes | head -n 1'), { status: 0, out: 'y\n', err: '' });
    assert.equal((await exec('shop_db.swarm-2 -- missing-program')).status, 127);
  });

  await step('gives the command a terminal only if it has one', async () => {
    const command = `${program} shop_db.swarm-2 -- sh -c 'test -t 0 && exit 3'`;
    assert.equal(
      (await shell(shellWords(['script', '--quiet', '--return', '--command', command, '/dev/null']))).status,
      3,
    );
    assert.equal((await shell(command)).status, 1);
  });

  await step('refuses a context that leads to another node', async () => {
    await swarm.docker('context', 'update', 'swarm-2', '--docker', `host=${sshHostOf(other)}`);
    const { status, out, err } = await placeOf('shop_db.swarm-2');
    assert.deepEqual([status, out], [125, '']);
    assert.match(err, /The Docker context swarm-2 leads to another engine/);
  });

  await step('gives up on a node that hangs or drops its packets, and leaves no ssh behind', async () => {
    await swarm.docker('context', 'rm', 'swarm-2');
    await worker.shell('iptables --insert INPUT --protocol tcp --dport 22 --jump DROP');
    await other.freeze();
    const results = await Promise.all([placeOf('shop_db.swarm-2', '--via-manager'), placeOf('shop_db.swarm-3')]);

    for (const { status, err } of results) {
      assert.equal(status, 125);
      assert.match(err, /swarm-[23] .*\(no answer within 10 s\)/);
    }
    const listSsh = async () => (await tryRun(['pgrep', '--full', `${swarm.folder}/ssh/config .*-W`])).out;
    await until(async () => (await listSsh()) === '', 'the jump to end', 10_000);

    await other.thaw();
    await worker.shell('iptables --delete INPUT 1');
    await until(() => hasNoSession(other), 'the login to end');
  });

  await step('the editor asks before it jumps, and then opens a shell on a worker', async () => {
    const variables = fs.readFileSync(`/proc/${await workbench.extensionHost()}/environ`, 'utf8').split('\0');
    const folders = variables
      .find((text) => text.startsWith('PATH='))
      .slice(5)
      .split(':');
    assert.equal(
      folders.find((folder) => fs.existsSync(path.join(folder, 'ssh'))),
      swarm.bin,
    );

    await workbench.openContainer('Swarmscope');
    await workbench.runCommand('Swarmscope: Connect to a Real Swarm…', /Enter an address/);
    await workbench.answer('Address of a manager', 'ssh://manager');
    await workbench.pick('Choose whether Swarmscope may change', 'Allow changes');
    const logins = readLogins(worker).length;
    await (await workbench.row('Services', /^db/)).locator('.label-name').click();
    await usageShows(/swarm-1\d\.\d\d \(limit 0\.25\)[\d.]+.iB \(limit 128MiB\).*swarm-2not measured/s);
    await usageShows(/To reach the node swarm-2, click/);
    await workbench.shot('out-of-reach');

    await workbench.expand('Services', /^db/);
    await workbench.rowMenu('Services', /swarm-2/, 'Open Shell in Container');
    await workbench.dialogText('Reach the other nodes');
    await workbench.shot('question');
    assert.equal(readLogins(worker).length, logins);
    await workbench.dialog('Reach the other nodes', 'Connect Through the Manager');
    await workbench.terminalShows(/# *$/);
    await workbench.terminalType('echo on $PLACE; yes >/dev/null &');
    await workbench.terminalShows(/^on swarm-2$/m);
  });

  await step("the page and the hovers measure a worker's task, and disconnecting ends each login", async () => {
    await usageShows(/swarm-20\.[123]\d \(limit 0\.25\)/);
    for (const theme of ['light', 'dark']) {
      await workbench.theme(theme);
      // Each measurement replaces the section, so the test can't wait for it to be stable.
      await (await workbench.webview('#usage')).locator('#usage').evaluate((section) => section.scrollIntoView());
      await workbench.until(async () =>
        /In use.*limit 128MiB/s.test((await workbench.tooltip('Services', /swarm-2/)).text),
      );
      await workbench.shot(`usage-${theme}`);
    }
    await workbench.hoverShows('Nodes', /^swarm-3/, /In use by its tasks/);

    await workbench.runCommand('Swarmscope: Disconnect and Return to the Simulation');
    for (const node of [worker, other])
      await until(() => hasNoSession(node), `the logins to ${node.name} to end`, 20_000);
  });
}
