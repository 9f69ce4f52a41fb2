import { createRequire } from 'node:module';
import { beforeAll } from 'vitest';
import { cached } from '../scripts/just-bash.mjs';
import { provideShellLibrary } from '../src/unix/library/library';

// Tests load the shell library where they run a script, as the programs do.
provideShellLibrary(() => createRequire(import.meta.url)(cached));

// Tests that have loaded the userland get all guests, as the programs do. Others don't wait for them to load.
beforeAll(async () => {
  const loaded = [...globalThis.__vitest_worker__.evaluatedModules.idToModuleMap.keys()];
  if (loaded.some((id) => id.endsWith('/src/unix/index.ts'))) await import('../src/guests/install');
});
