// Installs all guest programs for tests that have loaded the simulated Unix, as the product does. Other tests skip the
// loading time.
import { beforeAll } from 'vitest';

beforeAll(async () => {
  const loaded = [...globalThis.__vitest_worker__.evaluatedModules.idToModuleMap.keys()];
  if (loaded.some((id) => id.endsWith('/src/simulation/unix/index.ts')))
    await import('../src/imitations/guests/install');
});
