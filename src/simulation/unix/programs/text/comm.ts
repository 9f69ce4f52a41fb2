import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin } from '../given';
import { OrderCheck, orderOptions } from './order-check';

/**
 * `comm [-123] FILE1 FILE2` compares two sorted files line by line. BusyBox's version doesn't check that they are
 * sorted.
 */
export const comm: Program = function* (process) {
  const long = { ...orderOptions, 'output-delimiter': '|' };
  const options = readOptions(process.argv.slice(1), { flags: '123', values: '|', long });
  const { operands } = options;
  const wrong = options.wrong ?? (operands.length > 2 ? `extra operand ‘${operands[2]}’` : undefined);
  if (wrong !== undefined || operands.length < 2) return usage(process, 'comm [-123] FILE1 FILE2', wrong);
  const files: string[][] = [];
  for (const name of operands) {
    const text = yield* readFileOrStdin(process, name);
    if (text === undefined) return 1;
    files.push(text === '' ? [] : text.replace(/\n$/, '').split('\n'));
  }
  const shown = [0, 1, 2].filter((column) => !options.has(String(column + 1)));
  const order = new OrderCheck(process, options);
  const checks = isGnu(process);
  const next = [0, 0];
  let text = '';
  while (!order.hasStopped) {
    const [one, other] = files.map((lines, side) => lines[next[side]!]);
    if (one === undefined && other === undefined) break;
    const column = one === other ? 2 : other === undefined || (one !== undefined && one < other) ? 0 : 1;
    if (shown.includes(column))
      text += `${(options.value('|') ?? '\t').repeat(shown.indexOf(column))}${column === 0 ? one : other}\n`;
    order.hasUnpaired ||= column < 2;
    for (const side of column === 2 ? [0, 1] : [column]) {
      const lines = files[side]!;
      // At the end of a file, check the order of its last two lines again.
      const at = Math.min(++next[side]!, lines.length - 1);
      if (checks && at > 0 && lines[at - 1]! > lines[at]!) order.warn(side, `file ${side + 1} is not in sorted order`);
    }
  }
  process.stdout(text);
  return order.end();
};
