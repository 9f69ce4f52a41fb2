// The Swarm terminal: the whole talk typed into it, then keys, a shell in a container, and a script's buttons.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';

export const options = { theme: 'dark', settings: { 'swarmscope.speed': 200 }, viewport: { width: 1280, height: 900 } };
export const follows = 'stack-file';

/** The commands of the talk, each with the lines that it goes on over. */
const commands = fs
  .readFileSync(path.join(repo, 'examples/talk/talk.sh'), 'utf8')
  .replace(/^#.*\n/gm, '')
  .split(/(?<!\\)\n/)
  .filter((command) => command.trim() !== '');

export default async function walk(workbench, step) {
  const { keyboard } = workbench.page;
  const prompt = () => workbench.terminalShows(/\$$/);
  /** Whole lines at a time, as input methods give them: a key takes the browser a few milliseconds. */
  const type = async (text) => {
    const lines = text.split('\n');
    for (const [at, line] of lines.entries()) {
      if (at > 0) await keyboard.press('Enter');
      await keyboard.insertText(line);
    }
    // The screen may lag behind, so the prompt counts only after the command was seen.
    const tight = (some) => some.replace(/\s/g, '');
    await workbench.until(async () => tight(await workbench.terminalText()).endsWith(tight(lines.at(-1))), text);
    await keyboard.press('Enter');
    return prompt();
  };

  await step('opens by its key, and takes the keyboard from a panel that has it', async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.runCommand('Swarmscope: Ask DNS…');
    await (await workbench.webview('#name')).locator('#name').focus();
    await workbench.press('Mod+K', 'x');
    await prompt();
    await keyboard.type('echo typed at once');
    await workbench.terminalShows(/echo typed at once$/);
    await keyboard.press('Control+u');
    await workbench.shot('open');
  });

  await step('has the suggested aliases without any set-up', async () => {
    assert.match(await type('drnodes'), /HOSTNAME[\s\S]*swarm-3/);
  });

  await step('the talk, as it was typed', async () => {
    const shots = {
      'docker exec -it $ID drill go-demo-db': 'drill',
      'docker service scale': 'scale',
      'curl -i': 'proxy',
    };
    for (const command of commands) {
      const shown = await type(command);
      const name = Object.keys(shots).find((start) => command.startsWith(start));
      if (name) await workbench.shot(shots[name]);
      if (command.startsWith('curl -i')) assert.match(shown, /200 OK[\s\S]*hello, world!/);
    }
    assert.match(await type('clear; docker service ls'), /go-demo +replicated +5\/5 +vfarcic\/go-demo:1\.1/);
    await workbench.shot('services');
  });

  await step('the folder is on swarm-1: a bind mount and a config from its files', async () => {
    await type('clear; mkdir -p site; echo from the folder > site/index.html');
    assert.match(await type('docker run --rm -v "$PWD/site:/data" alpine cat /data/index.html'), /\nfrom the folder\s/);
    await type('clear; docker config create page site/index.html');
    await type(
      'docker service create -q --name page --config source=page,target=/usr/share/nginx/html/index.html --publish 8099:80 nginx',
    );
    assert.match(await type('clear; curl -s localhost:8099; rm -r site'), /^from the folder\s/m);
    await workbench.shot('files');
    await type('clear; docker service rm page; docker config rm page');
  });

  await step('nano opens a file of the machine in a tab, and goes on when that closes', async () => {
    await keyboard.insertText('clear; nano /etc/docker/note; cat /etc/docker/note | tr a-z A-Z');
    await keyboard.press('Enter');
    await workbench.terminalShows(/close its tab/);
    await workbench.page.locator('.editor-instance[aria-label^="note"] .view-lines').click();
    await keyboard.insertText('typed in a tab');
    await workbench.press('Mod+s');
    await workbench.page.locator('.tab.active:not(.dirty)', { hasText: 'note' }).waitFor();
    await workbench.shot('nano');
    await workbench.runCommand('View: Close Editor');
    await workbench.terminalShows(/TYPED IN A TAB\s+swarm-1/);
  });

  await step('TALK-19: Tab completes and lists', async () => {
    await type('clear');
    await keyboard.type('docker rmi vfarcic/\t\t');
    await workbench.terminalShows(/vfarcic\/go-demo +vfarcic\/go-demo:1\.1/);
    await keyboard.press('Control+u');
    await keyboard.type('docker --a\t');
    await workbench.terminalShows(/--attach/);
    await workbench.shot('completion');
    await keyboard.press('Control+c');
  });

  await step('a shell in a container, and Ctrl-C for what does not end', async () => {
    await type('clear');
    await keyboard.type('drit $ID sh\n');
    await workbench.terminalShows(/\/ #$/);
    await keyboard.type('hostname; exit\n');
    assert.match(await prompt(), /^[0-9a-f]{12}$/m);
    await keyboard.type('docker service logs -f go-demo\n');
    await workbench.terminalShows(/go-demo\.\d\.\w+@swarm/);
    await keyboard.press('Control+c');
    await prompt();
    await workbench.shot('interactive');
  });

  await step('buttons in a script run its blocks, and tell how they ended', async () => {
    await workbench.themeOfShots('light');
    await workbench.openFile('talk.sh');
    await workbench.lens(/Run in Swarm Terminal/);
    await workbench.goTo(20);
    await workbench.runCommand('Swarmscope: Run Selection in Swarm Terminal');
    await workbench.until(
      async () => (await workbench.lenses()).some((lens) => /exit status|done/.test(lens)),
      'the outcome',
    );
    await workbench.shot('script');
  });

  await step('snippets are offered after the hyphen of docker-', async () => {
    await workbench.goTo(1);
    await workbench.press('Enter', 'ArrowUp');
    await keyboard.type('docker-serv', { delay: 50 });
    await workbench.suggested('docker-service-vip');
    await workbench.shot('snippets');
  });
}
