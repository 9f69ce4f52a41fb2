// Runs scenario tests in the Testing view. Each runs on its own swarm, and a failure is shown at its line.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';

export const follows = 'faults';

const failing = `stacks: {talk: stack.yml}
tests:
  more than there are:
    steps:
      - deploy: talk
      - expect: {running: {util: 4}}
`;

export default async function walk(workbench, step) {
  await step('the Testing view runs a scenario file, and shows a failure at its line', async () => {
    fs.writeFileSync(path.join(workbench.folder, 'more.swarmtest.yml'), failing);
    await workbench.openFile('more.swarmtest.yml');
    await workbench.openContainer('Testing');
    await workbench.runCommand('Test: Run Tests in Current File');
    const told = workbench.page.getByText('3 tasks of util run, expected 4').first();
    await told.waitFor();
    await workbench.shot('failed');
    const line = await workbench.page.locator('.monaco-editor .view-line', { hasText: 'running:' }).count();
    assert.ok(line > 0, 'the line is in view');
  });

  await step('all four tests of talk.swarmtest.yml pass in the Testing view', async () => {
    await workbench.openFile('talk.swarmtest.yml');
    await workbench.runCommand('Test: Run Tests in Current File');
    await workbench.page.getByText(/4\/4/).first().waitFor();
    await workbench.themeOfShots('light');
    await workbench.shot('passed');
  });

  await step('the Testing icon disappears when the last scenario file is deleted', async () => {
    await workbench.runCommand('View: Close All Editors');
    await workbench.openContainer('Swarmscope');
    for (const name of ['more', 'talk']) fs.rmSync(path.join(workbench.folder, `${name}.swarmtest.yml`));
    await workbench.page.locator('.activitybar [aria-label^="Testing"]').first().waitFor({ state: 'hidden' });
  });
}
