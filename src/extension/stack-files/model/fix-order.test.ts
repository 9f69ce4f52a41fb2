import { expect, it } from 'vitest';
import { say } from '../../../formats/message';
import { fileFix, markSafe, onlyDeletes } from '../../../stack/fixes/fix';
import { isAdaptation } from './fix-order';

const fixAt = (start: number, text = 'x', file = 'stack.yml') =>
  fileFix(say(''), file, [{ start, end: start + 1, text }]);

it('a fix adapts the rest to a line if it edits another place, and isn’t known to keep the meaning', () => {
  const fixes = [fixAt(15), fixAt(40), markSafe(fixAt(40)), fixAt(15, 'x', 'other.yml')];
  expect(fixes.map((fix) => isAdaptation(fix, 'stack.yml', { start: 10, end: 20 }))).toEqual([
    false,
    true,
    false,
    true,
  ]);
});

it('a fix that brings a value back does more than delete', () => {
  expect([fixAt(1, ''), fixAt(1)].map(onlyDeletes)).toEqual([true, false]);
});
