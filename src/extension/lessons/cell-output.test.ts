import * as fc from 'fast-check';
import { lexer } from 'marked';
import { expect, it } from 'vitest';
import { wrappingOutput } from './cell-output';

it('an error wraps, also after a table, and a table alone keeps its lines', () => {
  const table = 'ID     NAME\nabc    web\n';
  expect(wrappingOutput(table, false)).toBeUndefined();
  expect(wrappingOutput(`${table}no such service: api\n`, true)).toContain('no such service');
  expect(wrappingOutput(`web: Error: no\n${table}`, false)).toContain('web: Error');
});

it('an output that the editor would shorten stays whole', () => {
  expect(wrappingOutput('Address: 10.0.3.2\n'.repeat(29), false)).toBeUndefined();
  expect(wrappingOutput('Address: 10.0.3.2\n'.repeat(31), false)?.match(/Address/g)).toHaveLength(31);
});

it('no output can leave its code block', async () => {
  const piece = fc.constantFrom('`', '```', '\n', '\n```\n', '~~~', '<img src=x>', '[a](command:b)', ' ', 'text');
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      expect(lexer(wrappingOutput(pieces.join(''), true) ?? '').map(({ type }) => type)).toEqual(['code']);
    }),
  );
});
