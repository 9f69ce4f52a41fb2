// A test waits for its event, however busy the machine is. Vitest has no setting for the one second of these two waits.
import { vi } from 'vitest';

const { timeout } = globalThis.__vitest_worker__.config.expect.poll;

// The originals are global, because this file runs again for each test file of a worker.
globalThis.shortWaits ??= { waitFor: vi.waitFor, waitUntil: vi.waitUntil };

for (const [name, wait] of Object.entries(globalThis.shortWaits))
  vi[name] = (check, options) => wait(check, { interval: options?.interval, timeout });
