import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { splitLessonCells, stepsIn, toMarkdown } from './cells';

const folder = path.resolve(import.meta.dirname, '../../../examples/lessons');

it('converting each lesson to notebook cells and back reproduces its file', () => {
  for (const file of fs.readdirSync(folder)) {
    const text = fs.readFileSync(path.join(folder, file), 'utf8');
    expect(toMarkdown(splitLessonCells(text.replaceAll('\n', '\r\n')))).toBe(text);
  }
});

it("a lesson notebook keeps a code block's comments, and adds an empty cell to a step without code", () => {
  const text = '# A\n\n## One\n\n```bash\nls\n```\n\n<!-- hint\nx\n-->\n\n## Two\n\nDo it.\n';
  const parts = splitLessonCells(text);
  expect(parts.map(({ kind, text: shown }) => `${kind}: ${shown}`)).toEqual([
    'text: # A',
    'text: ## One',
    'shell: ls',
    'text: ## Two\n\nDo it.',
    'shell: ',
  ]);
  expect(toMarkdown(parts)).toBe(text);
  expect(toMarkdown([{ kind: 'shell', text: '```' }])).toBe('````sh\n```\n````\n');
  expect(stepsIn('## One\n\n```\n## no\n```\n')).toBe(1);
});
