import fs from 'node:fs';
import { defineConfig } from 'vitest/config';
import { root } from './scripts/lib.mjs';
import { testFiles } from './scripts/test/suites.mjs';
import './test/own-environment.mjs';

/** True if a test replaces a module, which only Vitest's own module runner can do, or the editor's timers. */
function isMocking(file) {
  const text = fs.readFileSync(`${root}/${file}`, 'utf8');
  const isOfEditor = /^src\/(?:extension|client)\//.test(file);
  return /\bvi\.(?:doMock|mock|resetModules)\b/.test(text) || (isOfEditor && text.includes('vi.useFakeTimers'));
}

const mocking = testFiles.unit.filter(isMocking);

/** This test waits for finalizers, which may stop coming in a process that has run many other files. */
const finalizers = 'src/client/background/list-sender.test.ts';

/** This test runs a thread out of memory, which ends the whole process where the young generation is larger than the limit. */
const outOfMemory = 'src/client/background/open.long.test.ts';

/** The swarm, its network and its DNS have to work without guests. */
const withoutGuests = [
  'src/simulation/{swarm,network,engine/dns}/**/*.test.ts',
  'test/{allocation,swarm-rules}.test.ts',
  'src/simulation/daemon/guest.test.ts',
];

/**
 * V8's options for less garbage collection: a test's cluster dies in the young generation, and functions keep their
 * bytecode. A second thread wouldn't help, because the other worker has the other processor.
 */
const lessCollecting = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1024',
  '--no-flush-bytecode',
  '--single-threaded-gc',
];

const source = RegExp.escape(`${root.replaceAll('\\', '/')}/src/`);

/** Vitest loads only the tests, the extension and the program's entry. So a mock applies only to their imports. */
const loadedByNode = new RegExp(`${source}(?!extension/|program/main\\.ts$|.*\\.test\\.ts$)`);

const loader = ['--import', new URL('test/load-typescript.mjs', import.meta.url).href];

/**
 * Node itself loads the modules, and the files of a worker share them, because reloading them takes as long as the
 * tests. So a test helper exports its hooks as functions: a hook that it registered while loading would apply to one
 * file only.
 */
const sharingModules = {
  isolate: false,
  experimental: { viteModuleRunner: false, nodeLoader: false },
  execArgv: [...lessCollecting, ...loader],
};

export default defineConfig({
  test: {
    environment: 'node',
    globalSetup: ['scripts/build/just-bash.mjs'],
    setupFiles: ['test/seed.mjs', 'test/patience.mjs', 'test/shell-library.mjs'],
    // These limits only end a test that hangs. A busy machine is ten times as slow, so no test sets a limit of its own.
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { requireAssertions: true, poll: { timeout: 90_000 } },
    // Two workers: the project is developed on small machines, and a property test is CPU-bound.
    maxWorkers: 2,
    projects: [
      {
        extends: true,
        test: {
          ...sharingModules,
          name: 'core',
          include: ['src/**/*.test.ts', 'test/*.test.ts', 'test/conformance/**/*.test.ts'],
          exclude: [...mocking, finalizers, outOfMemory, ...withoutGuests],
          setupFiles: ['test/guests.mjs'],
        },
      },
      { extends: true, test: { ...sharingModules, name: 'no-guests', include: withoutGuests } },
      // Each of these files gets its own process, because most of them mock `vscode` differently.
      {
        extends: true,
        test: {
          name: 'isolated',
          include: [...mocking, finalizers, outOfMemory],
          setupFiles: ['test/guests.mjs'],
          execArgv: loader,
          server: { deps: { external: [loadedByNode, /load-typescript/] } },
        },
      },
    ],
  },
});
