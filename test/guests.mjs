// Installs all guest programs for tests that have loaded the simulated Unix, as the product does. Other tests skip the
// loading time.
import path from 'node:path';
import { beforeAll } from 'vitest';
import { loadedFiles } from './load-typescript.mjs';

const unix = path.join(import.meta.dirname, '../src/simulation/unix/index.ts');

beforeAll(async () => {
  const loaded = [...loadedFiles, ...globalThis.__vitest_worker__.evaluatedModules.idToModuleMap.keys()];
  if (loaded.some((file) => path.normalize(file) === unix)) await import('../src/imitations/guests/install');
});
