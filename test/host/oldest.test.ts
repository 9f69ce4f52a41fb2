import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { engines } from '../../package.json';
import type { SwarmscopeApi } from '../../src/extension/app';

const extension = () => vscode.extensions.getExtension<SwarmscopeApi>('swarmscope.swarmscope')!;
const pause = (milliseconds: number) => new Promise((done) => setTimeout(done, milliseconds));

/** A short smoke test, run in an empty folder with the oldest VS Code version that package.json allows. */
describe('in the oldest VS Code', function () {
  this.timeout(120_000);

  it('the extension stays inactive until the user opens it', async () => {
    assert.match(vscode.version, new RegExp(`^${engines.vscode.replace(/^\^|\.\d+$/g, '').replace('.', '\\.')}\\.`));
    await pause(3_000);
    assert.equal(extension().isActive, false);
  });

  it('in the oldest VS Code, the extension starts a swarm, runs a service and opens the topology', async () => {
    await vscode.commands.executeCommand('swarmscope.showTopology');
    assert.equal(extension().isActive, true);
    const { ready, client, rows } = extension().exports;
    await ready;
    await vscode.commands.executeCommand('swarmscope.createService', { name: 'web', image: 'nginx', wait: true });
    assert.equal((await client.tasks.list({ service: ['web'], 'desired-state': ['running'] })).length, 1);
    for (let i = 0; i < 100 && rows('nodes').length < 3; i++) await pause(100);
    assert.deepEqual(
      rows('nodes').map(({ label }) => label),
      ['swarm-1', 'swarm-2', 'swarm-3'],
    );
    const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
    assert.ok(tabs.some(({ input }) => input instanceof vscode.TabInputWebview && /topology/.test(input.viewType)));
  });
});
