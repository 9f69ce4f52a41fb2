// An operator's daily tasks: services from typed commands, a crashing service, secrets, multi-row actions, and a "real"
// engine (our own program on a socket).
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { connect, serve } from './real-engine.mjs';
import { changeSettings, makeNetwork } from './web-service.mjs';

export const options = { theme: 'light', settings: { 'swarmscope.speed': 10 }, viewport: { width: 1280, height: 900 } };
export const follows = 'terminal';

const data = 'Secrets, Configs and Volumes';

/** Returns helpers that run Swarmscope's commands, fill its forms, select rows and open files. */
function editorActions(workbench) {
  const run = (title, row) => workbench.runCommand(`Swarmscope: ${title}`, row);
  const create = async (text, command) => {
    await run('Create Service…');
    await workbench.question('Type a service name');
    await workbench.quickInput.fill(text);
    await workbench.question(command);
    await workbench.shot('typed');
    await workbench.press('Enter');
  };
  const setting = async (title) => {
    await workbench.question('Press Enter to finish');
    await workbench.quickInput.fill(title);
    await workbench.quickRow(title).click();
  };
  const select = async (view, ...rows) => {
    for (const row of rows)
      await (await workbench.row(view, row)).locator('.label-name').click({ modifiers: ['ControlOrMeta'] });
  };
  const open = async (name, text) => {
    fs.writeFileSync(path.join(workbench.folder, name), text);
    await workbench.openFile(name);
  };
  return { run, create, setting, select, open };
}

export default async function walk(workbench, step) {
  await createServices(workbench, step);
  await manageSecrets(workbench, step);
  await labelNodes(workbench, step);
  await deployToRealSwarm(workbench, step);
  await closeLesson(workbench, step);
}

async function createServices(workbench, step) {
  const { create } = editorActions(workbench);

  await step('the command palette finds each action by its usual keyword', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    const wanted = {
      drain: 'Drain Node',
      alias: 'Copy Aliases',
      dns: 'Ask DNS',
      secret: 'Create Secret',
    };
    for (const [word, title] of Object.entries(wanted))
      await workbench.until(
        async () => (await workbench.commands(word)).some((one) => one.includes(title)),
        `${title} for ${word}`,
      );
  });

  await step('Create Service accepts docker options, and the hovers show addresses and DNS names', async () => {
    await makeNetwork(workbench, 'shop');
    await create(
      'web nginx --replicas 2 -e DB_PASSWORD=hunter2',
      "--replicas 2 --network shop --env 'DB_PASSWORD=(hidden)'",
    );
    await workbench.hoverShows('Services', /^web\s*2\/2/, /VIP on shop:\s10\./);
    await create('util alpine --endpoint-mode dnsrr', 'sleep infinity');
    await workbench.expand('Networks', 'shop');
    await workbench.hoverShows('Networks', /^util\s*DNS round robin/, /10\..*util,\stasks\.util/);
  });

  await step('a crashing service from a pasted command shows the cause, with a single notification', async () => {
    await create(
      `docker service create \\\n  --name api --restart-max-attempts 2 alpine sh -c 'echo starting; echo no database; exit 1'`,
      '2 alpine:latest sh',
    );
    await workbench.notification(/api (keeps crashing|exited)/);
    assert.equal((await workbench.notifications()).length, 1);
    await workbench.row('Services', /^api.*exits with 1/);
    await workbench.page.getByLabel('1 failing service').first().waitFor();
    assert.match((await workbench.tooltip('Services', /^api/)).text, /Next step[\s\S]*Show Logs[\s\S]*no database/);
    await workbench.shot('sick');
  });
}

async function manageSecrets(workbench, step) {
  const { run, setting } = editorActions(workbench);

  await step('Update Service adds a secret, a volume and a health check to a service', async () => {
    await run('Create Secret…');
    await workbench.answer('Name that services use to refer to the secret or config', 'key');
    await workbench.pick('Choose the source', 'Type the content as one line');
    await workbench.answer('Enter the content as one line', 'one');
    await workbench.row(data, /^key\s*no service uses it/);
    await run('Update Service…', 'web');
    await setting('Environment');
    assert.match((await workbench.choices('Add an entry')).join(), /DB_PASSWORD ?\(hidden\)/);
    await workbench.shot('variables');
    await workbench.pick('Add an entry', 'Done');
    await setting('Secrets');
    await workbench.pick('Add an entry', 'Add…');
    await workbench.pick('Choose secrets or configs', 'key');
    await workbench.pick('Add an entry', 'Done');
    await changeSettings(workbench, { Mounts: 'files:/files:ro', 'Health command': 'true' });
    await workbench.question(
      '--secret-add key --mount-add type=volume,source=files,target=/files,readonly --health-cmd true web',
    );
    await workbench.quick.getByLabel('Copy the docker Command').first().click();
    await workbench.notification('The command was copied to the clipboard');
    await workbench.shot('form');
    await workbench.pick('Press Enter to finish', 'Apply the changes');
    await workbench.row(data, /^files\s*used by web/);
  });

  await step('a rotated secret keeps its path, and removing the old secret shows up in the events', async () => {
    await run('Show Events');
    await workbench.rowAction(data, /^key/, 'Rotate');
    await workbench.question('docker secret create key_v2');
    await workbench.shot('rotate');
    await workbench.press('Enter');
    await workbench.pick('Choose the source', 'Type the content as one line');
    await workbench.answer('Enter the content as one line', 'two');
    await workbench.expand(data, /^key_v2\s*used by web/);
    await workbench.row(data, /^web\s*\/run\/secrets\/key$/);
    await workbench.shot('rotating');
    await workbench.notification('key_v2 replaces key');
    await workbench.rowMenu(data, /^key\s*kept for a rollback of web/, 'Remove Secret…');
    await workbench.dialogText('you can no longer roll back web');
    await workbench.shot('needed-by-rollback');
    await workbench.dialog('Remove key?', 'Remove');
    await workbench.page
      .getByText(/secret\sremove\skey/)
      .first()
      .waitFor();
    await workbench.rows(data, 'kept for a rollback').waitFor({ state: 'detached' });
  });

  await step('typing the verb of a common command finds it before our other commands', async () => {
    const wanted = {
      undo: 'Undo',
      redo: 'Redo',
      scale: 'Scale Service',
      deploy: 'Deploy Stack',
      'roll back': 'Roll Back Service',
      drain: 'Drain Node',
      plan: 'Plan Stack',
      diagnose: 'Diagnose This Swarm',
      'rotate secret': 'Rotate Secret',
      rebalance: 'Rebalance Tasks',
    };
    // The palette sorts by name, so VS Code's own Redo and Preferences come before all of ours.
    const firstOfOurs = async (verb) => (await workbench.commands(verb)).find((one) => one.startsWith('Swarmscope: '));
    for (const [verb, title] of Object.entries(wanted))
      await workbench.until(async () => (await firstOfOurs(verb))?.includes(title), `${title} first for ${verb}`);
  });
}

async function labelNodes(workbench, step) {
  const { run, create, select } = editorActions(workbench);

  await step('Edit Node Labels adds a label, and drain, restart and remove work on several selected rows', async () => {
    await workbench.rowMenu('Nodes', 'swarm-2', 'Edit Node Labels…');
    await workbench.answer('Add an entry', 'disk=ssd');
    await workbench.question('docker node update --label-add disk=ssd swarm-2');
    await workbench.pick('Add an entry', 'Apply the changes');
    await select('Nodes', 'swarm-2', 'swarm-3');
    await workbench.rowMenu('Nodes', 'swarm-3', 'Drain Node');
    await workbench.row('Nodes', /^swarm-2\s*Drain · 0/);
    // The menu of a selected row has only the commands for several nodes.
    await (await workbench.row('Nodes', 'swarm-1')).locator('.label-name').click();
    await workbench.rowMenu('Nodes', 'swarm-2', 'Edit Node Labels…');
    await workbench.quickRow('disk').waitFor();
    await workbench.press('Escape');
    await select('Services', /^util/, /^web/);
    await workbench.rowMenu('Services', /^util/, 'Restart All Tasks');
    await workbench.row('Services', /^web.*updating/);
    await workbench.rowMenu('Services', /^util/, 'Remove Service…');
    await workbench.until(async () => (await workbench.rowTexts('Services')).length === 1, 'one service');
  });

  await step(
    "Create Service explains an invalid number, and a tooltip's Edit Node Labels prefills the missing label",
    async () => {
      await run('Create Service…');
      await workbench.question('Type a service name');
      await workbench.quickInput.fill('zoned nginx --replicas three');
      await workbench.question('--replicas: Enter 0 or a positive whole number');
      await workbench.shot('number');
      await workbench.press('Escape');
      await create('zoned nginx --constraint node.labels.zone==a', 'node.labels.zone==a');
      await workbench.row('Services', /^zoned.*no node meets/);
      await workbench.tooltip('Services', /^zoned/);
      await workbench.hoverLink('Edit Node Labels…');
      await workbench.pick('Choose a node', 'swarm-1');
      await workbench.question('--label-add zone=a swarm-1');
      await workbench.quickInput.fill('rack=2');
      await workbench.quickRow('Add the text that you typed').waitFor();
      await workbench.shot('typed-label');
      await workbench.press('Enter');
      await workbench.question('--label-add rack=2');
      await workbench.shot('labels');
      await workbench.answer('Add an entry', 'Apply');
      await workbench.row('Services', /^zoned\s*1\/1/);
    },
  );
}

async function deployToRealSwarm(workbench, step) {
  const { run, open } = editorActions(workbench);

  await step(
    "This Isn’t a Stack File removes a file's code lenses, and Treat as a Stack File is then offered",
    async () => {
      await open('far-stack.yml', 'services:\n  web:\n    image: nginx\n');
      await workbench.until(async () => (await workbench.lenses()).length > 0, 'lenses');
      await run('This Isn’t a Stack File');
      await workbench.until(async () => (await workbench.lenses()).length === 0, 'no lenses');
      await run('Treat as a Stack File');
    },
  );

  const socket = path.join(workbench.dataDir, 'd.sock');
  const server = await serve(socket);
  try {
    await step(
      'a real swarm is read-only until changes are allowed, and Deploy asks before sending a registry login',
      async () => {
        await connect(workbench, socket, 'Read only');
        await workbench.until(
          async () => (await workbench.lenses()).join() === 'Map,Plan',
          'no lens that changes something',
        );
        await (await workbench.statusItem('READ ONLY')).click();
        await workbench.quickRow(/Allow changes/).click();
        await workbench.dialog('Allow changes to', 'Allow Changes');
        const settings = path.join(workbench.dataDir, 'home/.docker/config.json');
        fs.mkdirSync(path.dirname(settings), { recursive: true });
        fs.writeFileSync(settings, JSON.stringify({ auths: { 'https://index.docker.io/v1/': { auth: btoa('a:b') } } }));
        await workbench.lens('Deploy (real swarm)');
        await workbench.answer('Name of the stack', 'far');
        await workbench.dialog('Send your login for docker.io', 'Send Login');
        await workbench.dialog('Deploy the stack far?', 'Deploy');
        await workbench.notification('The stack far is deployed');
        await workbench.shot('deployed');
      },
    );

    await step(
      "a script's code lens asks before it runs on a real swarm, and read-only mode refuses its changes",
      async () => {
        await (await workbench.statusItem('CHANGES ALLOWED')).click();
        await workbench.quickRow(/Read only/).click();
        await workbench.statusItem('READ ONLY');
        await open('clean.sh', 'docker service rm far_web\n');
        await workbench.lens('Run on the real swarm…');
        await workbench.dialog('docker service rm far_web', 'Run');
        await workbench.terminalShows('Error response from daemon: The connection to');
        await workbench.row('Services', /^web/);
        await workbench.shot('refused');
        await run('Disconnect and Return to the Simulation');
        await workbench.terminalShows('This terminal belongs to');
      },
    );
  } finally {
    server.kill('SIGKILL');
  }

  await step('Connect to a Real Swarm remembers the last address, and notes that its socket is missing', async () => {
    fs.rmSync(socket);
    await run('Connect to a Real Swarm…');
    assert.match((await workbench.choices('Choose a Docker context'))[0], /d\.sock ?used before.*doesn’t exist/);
    await workbench.shot('addresses');
    await workbench.press('Escape');
  });
}

async function closeLesson(workbench, step) {
  await step("closing a lesson restores the user's own swarm", async () => {
    await workbench.learn('1. Your first service');
    await workbench.page.getByText('Do It for Me').first().waitFor();
    await workbench.welcome('Services');
    await workbench.runCommand('View: Close All Editors');
    await workbench.row('Services', /^api/);
  });
}
