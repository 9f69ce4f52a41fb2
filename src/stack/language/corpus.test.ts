// Tests on published stack files that renaming a symbol keeps all references intact.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { StackView } from '../checks/stack-view';
import { loadStack } from '../compose/load';
import { rename, StackSymbols } from './index';

const folder = path.resolve(import.meta.dirname, '../../../test/fixtures/stacks');
const files = fs.readdirSync(folder).filter((file) => /\.ya?ml$/.test(file));

function symbolsOf(text: string): StackSymbols {
  const files = [{ name: 'stack.yml', text }];
  return new StackSymbols(new StackView(loadStack({ files, folder: '/', env: {}, keepUnset: true }), 'some'));
}

it('every name in the published stack files can be renamed without losing a reference', () => {
  let renamed = 0;
  for (const file of files) {
    const text = fs.readFileSync(path.join(folder, file), 'utf8');
    const symbols = symbolsOf(text);
    for (const one of symbols.occurrences.filter(({ isDefinition, name }) => isDefinition && name !== 'default')) {
      const result = rename(symbols, one.range.start, 'another-name');
      if (result.refusal) throw new Error(`${file}: ${one.name}: ${result.refusal.text}`);
      const changed = [...result.edits]
        .sort((a, b) => b.start - a.start)
        .reduce((all, edit) => all.slice(0, edit.start) + edit.text + all.slice(edit.end), text);
      const after = symbolsOf(changed);
      const found = after.occurrencesOf({ kind: one.kind, name: 'another-name' }).length;
      expect([found, after.occurrences.length], `${file}: ${one.kind} ${one.name}`).toEqual([
        symbols.occurrencesOf(one).length,
        symbols.occurrences.length,
      ]);
      renamed++;
    }
  }
  expect(renamed).toBeGreaterThan(150);
});
