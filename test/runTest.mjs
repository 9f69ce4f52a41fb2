// Runs the extension tests inside a VS Code extension host. Expects `npm run build` to have been run.
//   node test/runTest.mjs [PART OF A TEST'S NAME]
// The tests run in a desktop VS Code if there is a display and VS Code is installed or can be downloaded right away.
// Otherwise, on Linux x64, they run in the offline host of test/host. VSCODE_PATH names the desktop VS Code to use,
// VSCODE_DOWNLOAD=1 forces a downloaded one, and VSCODE_OFFLINE=1 forces the offline host.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { runTests } from '@vscode/test-electron';
import { downloadDesktop, findDesktop, hasDisplay } from '../scripts/test/desktop.mjs';
import { hostSupported, installHost, repo } from './host/host.mjs';

const [part = ''] = process.argv.slice(2);

/** Returns VS Code's executable, or undefined to let @vscode/test-electron download one. */
async function executable() {
  if (process.env.VSCODE_PATH) return process.env.VSCODE_PATH;
  if (process.env.VSCODE_DOWNLOAD) return undefined;
  if (!process.env.VSCODE_OFFLINE && hasDisplay()) {
    const desktop = findDesktop() ?? (await downloadDesktop());
    if (desktop || !hostSupported) return desktop;
  }
  await installHost({ withLogs: false });
  return path.join(repo, 'test/host/code-offline.mjs');
}

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope-host-'));
const folder = path.join(scratch, 'talk');
const resultFile = path.join(scratch, 'result.json');
fs.cpSync(path.join(repo, 'examples/talk'), folder, { recursive: true }); // Uses a copy, because tests may write into the workspace.
let broken = false;
try {
  await runTests({
    vscodeExecutablePath: await executable(),
    version: process.env.VSCODE_VERSION, // Only used for the download.
    extensionDevelopmentPath: repo,
    extensionTestsPath: path.join(repo, 'out/host'),
    launchArgs: [folder],
    extensionTestsEnv: { TEST_RESULT_FILE: resultFile, TEST_GREP: part },
  });
} catch (error) {
  broken = true;
  console.error(String(error));
}
const result = fs.existsSync(resultFile) ? JSON.parse(fs.readFileSync(resultFile, 'utf8')) : { passed: 0, failed: 1 };
if (result.error) console.error(result.error);
// scripts/test.mjs repeats these lines in its summary.
for (const failure of result.failures ?? []) console.log(`FAILED ${failure}`);
// A host that exits with an error counts as a failure, even if its tests passed.
if (broken && result.failed === 0) result.failed = 1;
fs.rmSync(scratch, { recursive: true, force: true });
console.log(`${result.passed} passed, ${result.failed} failed`);
process.exit(result.failed > 0 || result.passed === 0 ? 1 : 0);
