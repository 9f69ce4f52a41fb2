import fs from 'node:fs';
import path from 'node:path';
import { repo } from '../host/host.mjs';

/** Runs axe-core on a part of a document. Returns one line for each violated rule, with the offending elements. */
export async function findViolations(frame, selector) {
  await frame.evaluate(fs.readFileSync(path.join(repo, 'node_modules/axe-core/axe.min.js'), 'utf8'));
  const violations = await frame.evaluate(
    async (where) => (await globalThis.axe.run(where, { iframes: false })).violations,
    selector,
  );
  return violations.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html).join(' | ')}`);
}
