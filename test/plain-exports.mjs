// Vitest reads each import through a getter, and through one more for each index file on the way. Plain values in their place
// save a fifth of the tests' time. Only the helpers in `testing` folders have exports that change.
import { beforeAll } from 'vitest';

// This file runs again for each test file of a worker.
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
