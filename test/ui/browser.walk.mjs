// Runs the extension as VS Code for the Web does: in a browser worker, without Node.
import assert from 'node:assert/strict';

export const options = { settings: { 'remote.extensionKind': { 'swarmscope.swarmscope': ['web'] } } };

export default async function walk(workbench, step) {
  const { keyboard } = workbench.page;
  const open = async () => {
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-1');
    await workbench.runCommand('Swarmscope: Open Swarm Terminal');
    // After a reload, the panel first shows a shell of the real machine.
    await workbench.terminalShows(/simulated swarm[\s\S]*swarm-1 talk \$/);
  };
  let count = 0;
  const type = async (text) => {
    await keyboard.insertText(`clear; ${text}; echo end-$((${++count}))`);
    await keyboard.press('Enter');
    return workbench.terminalShows(new RegExp(`^end-${count}$`, 'm'));
  };

  await step(
    "in the browser, the Swarm terminal sees the workspace's files and runs programs and containers",
    async () => {
      await open();
      assert.match(
        await type('ls talk.sh; python3 -c "print(6 * 7)"; ssh swarm-2 hostname'),
        /^talk.sh\n42\nswarm-2$/m,
      );
      await type('mkdir site; echo one > site/index.html');
      await type('docker run -qd --name web -p 80:80 -v $PWD/site:/usr/share/nginx/html nginx; sleep 2');
      assert.match(
        await type('curl -s localhost; echo two > site/index.html; curl -s localhost; sleep 2'),
        /^one\ntwo$/m,
      );
      await workbench.shot('terminal');
    },
  );

  await step(
    "a browser reload discards the terminal's new files, but a container's bind mount keeps them",
    async () => {
      await workbench.reload();
      await open();
      assert.match(await type('ls site; docker restart web; sleep 2; curl -s localhost'), /No such file.*\nweb\ntwo$/m);
    },
  );
}
