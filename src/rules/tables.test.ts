import { globSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { causeOf } from './codes';
import { causes } from './list';
import { findProof } from './proofs';
import type { Table } from './testing/table';
import { isAsWanted } from './testing/table';

const files = globSync('*/*.examples.ts', { cwd: import.meta.dirname }).sort();

const withTables = new Set<string>();

for (const file of files) {
  const { tables = [] }: { tables?: readonly Table[] } = await import(path.join(import.meta.dirname, file));
  if (tables.length > 0) withTables.add(path.basename(file, '.examples.ts'));

  for (const cases of tables) {
    const [fault] = cases;

    describe(`${file}: ${fault.condition}`, () => {
      it('is reported, and has a row that is reported otherwise', () => {
        expect(fault.wanted).not.toEqual([]);
        expect(cases.some(({ wanted }) => String(wanted) !== String(fault.wanted))).toBe(true);
      });

      it.each(cases.map((one) => [one.condition, one] as const))('%s', async (_, one) => {
        const found = await one.find();
        expect(isAsWanted(found, one), `wanted ${one.wanted.join(' | ')}\nfound ${found.join('\n| ')}`).toBe(true);

        // The judge would make a doubt of it.
        const cause = causeOf({ code: path.basename(file, '.examples.ts') });
        const isConclusion = cause && !cause.inSwarm && !cause.inTasks && !cause.inProbe && !cause.inReport;
        if (isConclusion && found.some((text) => /^(?:failure|harm)\b/.test(text)))
          expect(findProof(cause), 'provenBy').toBeDefined();
      });
    });
  }
}

it('each cause that has a rule has a table', () => {
  const rules = ['inFiles', 'inRefusedFiles', 'onCopy', 'inSwarm', 'inReport', 'inTasks', 'inProbe', 'test'] as const;
  const lacking = causes.filter((cause) => rules.some((rule) => cause[rule]) && !withTables.has(cause.code));
  expect(lacking.map(({ code }) => code)).toEqual([]);
});
