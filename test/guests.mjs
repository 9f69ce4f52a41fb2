// Tests that have loaded the userland get all guests, as the programs do. Others don't wait for them to load.
import { beforeAll } from 'vitest';

beforeAll(async () => {
  const loaded = [...globalThis.__vitest_worker__.evaluatedModules.idToModuleMap.keys()];
  if (loaded.some((id) => id.endsWith('/src/simulation/unix/index.ts'))) await import('../src/imitations/guests/install');
});
