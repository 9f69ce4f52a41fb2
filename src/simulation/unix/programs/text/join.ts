import { readOptions } from '../../options';
import type { Program } from '../../process';
import { readFileOrStdin } from '../given';
import { OrderCheck, orderOptions } from './order-check';

type Row = readonly string[];

/**
 * `join [-i] [-a N] [-v N] [-e TEXT] [-o FORMAT] [-t CHAR] [-1 FIELD] [-2 FIELD] FILE1 FILE2` joins the lines of two
 * sorted files on a field.
 */
export const join: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'i',
    values: '12aejotv',
    long: { 'ignore-case': 'i', header: 'header', ...orderOptions },
  });
  const fail = (text: string) => {
    process.stderr(`join: ${text}\n`);
    return 1;
  };
  const all = (...names: string[]) => names.flatMap((name) => options.values.get(name) ?? []);
  const { wrong, operands } = options;
  if (wrong !== undefined) return fail(wrong);
  if (operands.length > 2) return fail(`extra operand '${operands[2]}'`);
  if (operands.length < 2) return fail(`missing operand${operands.length > 0 ? ` after '${operands[0]}'` : ''}`);
  const odd =
    all('1', '2', 'j').find((one) => !/^[1-9]\d*$/.test(one)) ?? all('a', 'v').find((one) => !/^[12]$/.test(one));
  if (odd !== undefined) return fail(`invalid field number: '${odd}'`);
  const format = all('o').flatMap((one) => (one === 'auto' ? [] : one.split(/[, \t]/)));
  const bad = format.find((one) => !/^(?:0|[12]\.[1-9]\d*)$/.test(one));
  if (bad !== undefined) return fail(`invalid field specifier: '${bad}'`);
  const sign = options.value('t');
  const files: Row[][] = [];
  const texts: string[][] = [];
  for (const name of operands) {
    const text = yield* readFileOrStdin(process, name);
    if (text === undefined) return 1;
    const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
    texts.push(lines);
    files.push(
      lines.map((line) =>
        sign === undefined ? line.replace(/^[ \t]+/, '').split(/[ \t]+/) : line.split(sign || '\n'),
      ),
    );
  }
  const [left = [], right = []] = files;
  const places = ['1', '2'].map((side) => Number(options.value(side) ?? options.value('j') ?? 1) - 1);
  const widths = all('o').includes('auto') ? files.map(([first = []]) => first.length) : [];
  const keyOf = (row: Row, side: number) =>
    (options.has('i') ? row[places[side]!]?.toUpperCase() : row[places[side]!]) ?? '';
  const write = (...rows: (Row | undefined)[]) => {
    const key = rows[0] ? rows[0][places[0]!] : rows[1]?.[places[1]!];
    const others = (row: Row = [], side = 0) =>
      Array.from({ length: widths[side] ?? row.length }, (_, at) => row[at]).filter((_, at) => at !== places[side]);
    const named = format.map((one) => (one === '0' ? key : rows[Number(one[0]) - 1]?.[Number(one.slice(2)) - 1]));
    const cells = format.length > 0 ? named : [key, ...rows.flatMap(others)];
    process.stdout(`${cells.map((cell) => cell || (options.value('e') ?? '')).join(sign ?? ' ')}\n`);
  };
  const first = options.has('header') ? 1 : 0;
  if (first > 0 && left.length + right.length > 0) write(left[0], right[0]);
  const order = new OrderCheck(process, options);
  const next = [first, first];
  const keyAt = (side: number) => {
    const row = files[side]![next[side]!];
    return row && keyOf(row, side);
  };
  /** Consumes a file's current line, and checks that the next one is in order. */
  const take = (side: number): Row => {
    const [key, at] = [keyAt(side)!, ++next[side]!];
    if ((keyAt(side) ?? key) < key) order.warn(side, `${operands[side]}:${at + 1}: is not sorted: ${texts[side]![at]}`);
    return files[side]![at - 1]!;
  };
  while (!order.hasStopped) {
    const [one, other] = [keyAt(0), keyAt(1)];
    if (one === undefined && other === undefined) break;
    if (one === other) {
      const groups: [Row[], Row[]] = [[], []];
      for (const side of [0, 1] as const) while (keyAt(side) === one) groups[side].push(take(side));
      if (all('v').length === 0 && !order.hasStopped)
        for (const row of groups[0]) for (const partner of groups[1]) write(row, partner);
      continue;
    }
    const side = other === undefined || (one !== undefined && one < other) ? 0 : 1;
    const row = take(side);
    if (all('a', 'v').includes(String(side + 1))) write(side === 0 ? row : undefined, side === 1 ? row : undefined);
    order.hasUnpaired ||= one !== undefined && other !== undefined;
  }
  return order.end();
};
