import fs from 'node:fs';
import path from 'node:path';
import type { Cause } from '../../cause';
import { families } from '../../list';
import type { Example } from './example';

/** Loads the file `CODE.examples.ts` beside each cause. A cause without that file has no examples. */
export async function loadExamples(): Promise<Map<Cause, readonly Example[]>> {
  const found = new Map<Cause, readonly Example[]>();

  for (const [family, causes] of Object.entries(families)) {
    for (const cause of causes) {
      const file = path.resolve(import.meta.dirname, '../..', family, `${cause.code}.examples.ts`);
      found.set(cause, fs.existsSync(file) ? ((await import(file)).examples ?? []) : []);
    }
  }
  return found;
}
