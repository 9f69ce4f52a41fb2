// A new user's first minutes without the tutorial: an empty window, an example, their own services, and their repository.
import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';
import { askFirstQuestion } from './first-minutes/empty-window.mjs';
import { tryExample } from './first-minutes/example.mjs';
import { openRepository } from './first-minutes/own-repository.mjs';
import { createServices, explainAddresses } from './first-minutes/own-services.mjs';
import { inspectRows } from './first-minutes/side-bar.mjs';

export const options = { folder: path.join(repo, 'examples/talk'), viewport: { width: 1366, height: 768 } };

export default async function walk(workbench, step) {
  await askFirstQuestion(workbench, step);
  await tryExample(workbench, step);

  await workbench.startOver();
  await workbench.setSpeed('10×');
  await createServices(workbench, step);
  await explainAddresses(workbench, step);
  await inspectRows(workbench, step);

  await workbench.runCommand('View: Close All Editors');
  await workbench.startOver();
  removeFiles(workbench.folder);
  await openRepository(workbench, step);

  // The next walks get this window, and expect its first files.
  removeFiles(workbench.folder);
  fs.cpSync(options.folder, workbench.folder, { recursive: true });
}

function removeFiles(folder) {
  for (const name of fs.readdirSync(folder)) fs.rmSync(path.join(folder, name), { recursive: true });
}
