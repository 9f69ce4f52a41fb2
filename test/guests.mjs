// Installs all guest programs for tests that have loaded the simulated Unix, as the product does. Other tests skip the
// loading time.
import path from 'node:path';
import { beforeAll } from 'vitest';
import { loadedFiles } from './load-typescript.mjs';

const unix = path.join(import.meta.dirname, '../src/simulation/unix/index.ts');

beforeAll(async () => {
  if (loadedFiles.has(unix)) await import('../src/imitations/guests/install');
});
