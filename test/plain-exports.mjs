// Replaces Vitest's export getters with plain values, which saves a fifth of the test time. Vitest reads each import
// through one getter, plus one for each index file that re-exports it. Helpers in `testing` folders are skipped,
// because only their exports change.
import { beforeAll } from 'vitest';

// The set is global, because this file runs again for each test file of a worker.
globalThis.plainExports ??= new WeakSet();
const done = globalThis.plainExports;

beforeAll(() => {
  for (const { id, evaluated, exports } of globalThis.__vitest_worker__.evaluatedModules.idToModuleMap.values()) {
    if (!evaluated || !exports || done.has(exports)) continue;
    done.add(exports);
    if (!/\/src\/.*\.ts$/.test(id) || /\/(?:node_modules|testing)\//.test(id)) continue;
    for (const [name, { get }] of Object.entries(Object.getOwnPropertyDescriptors(exports)))
      if (get) Object.defineProperty(exports, name, { value: exports[name], writable: true });
  }
});
