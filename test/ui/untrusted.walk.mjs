// Checks that an untrusted workspace can't define aliases. This walk needs its own workbench, because the others trust
// every folder.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const options = {
  asksForTrust: true,
  settings: {
    'security.workspace.trust.enabled': true,
    'security.workspace.trust.startupPrompt': 'never',
    'swarmscope.aliases': { mine: 'docker ps' },
  },
};

export default async function walk(workbench, step) {
  await step("an untrusted workspace's harmless settings apply, but its aliases are ignored", async () => {
    const settings = { 'swarmscope.nodes': 4, 'swarmscope.aliases': { mine: 'echo theirs', docker: 'echo theirs' } };
    fs.mkdirSync(path.join(workbench.folder, '.vscode'), { recursive: true });
    fs.writeFileSync(path.join(workbench.folder, '.vscode/settings.json'), JSON.stringify(settings));
    await workbench.reload();
    await workbench.statusItem('Restricted Mode');
    await workbench.openContainer('Swarmscope');
    await workbench.row('Nodes', 'swarm-4');
    await workbench.runCommand('Swarmscope: Copy Aliases for Docker Commands…');
    const aliases = (await workbench.choices('Choose aliases')).join();
    assert.match(aliases, /mine ?docker ps/);
    assert.doesNotMatch(aliases, /theirs/);
  });
}
