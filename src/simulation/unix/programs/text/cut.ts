import { bytesOf, contentOf } from '../../../../formats/octets';
import { isGnu } from '../../gnu';
import { moreInput } from '../../input';
import { readOptions, refuse } from '../../options';
import type { Program } from '../../process';
import { textInput } from '../../process';
import { readFileOrStdin } from '../given';

type Range = readonly [from: number, to: number];

/** Parses a list of ranges such as `1,3-5,7-`. Throws if the list is invalid. */
function rangesOf(list: string, isField: boolean): Range[] {
  const what = isField ? 'field' : 'byte/character position';
  return list.split(/[, ]/).map((part): Range => {
    const [, from = '', dash, to = ''] = /^(\d*)(-?)(\d*)$/.exec(part) ?? [];
    if (from === '' && to === '') throw new Error(`invalid ${isField ? 'field value' : what} '${part}'`);
    const range: Range = [Number(from || 1), dash ? Number(to || Number.POSITIVE_INFINITY) : Number(from)];
    if (range[0] === 0 || range[1] === 0)
      throw new Error(isField ? 'fields are numbered from 1' : `${what}s are numbered from 1`);
    if (range[1] < range[0]) throw new Error('invalid decreasing range');
    return range;
  });
}

/**
 * `cut` prints the selected fields (`-f`), characters (`-c`) or bytes (`-b`) of each line, always in their original
 * order.
 */
export const cut: Program = function* (process) {
  const fail = (why: string): number => {
    process.stderr(`cut: ${why}\n${isGnu(process) ? "Try 'cut --help' for more information.\n" : ''}`);
    return 1;
  };
  const options = readOptions(process.argv.slice(1), {
    flags: 'nszC',
    values: 'bcdfO',
    long: {
      ...{ bytes: 'b', characters: 'c', fields: 'f', delimiter: 'd', 'only-delimited': 's' },
      ...{ complement: 'C', 'output-delimiter': 'O', 'zero-terminated': 'z' },
    },
  });
  const lists = ['b', 'c', 'f'].flatMap((name) => options.values.get(name) ?? []);
  const delimiter = options.value('d') ?? '\t';
  if (options.wrong !== undefined) return fail(options.wrong);
  if (lists.length === 0) return fail('you must specify a list of bytes, characters, or fields');
  if (lists.length > 1) return fail('only one list may be specified');
  if (delimiter.length > 1) return fail('the delimiter must be a single character');
  const isField = options.values.has('f');
  if (!isField && options.values.has('O')) return refuse(process, '--output-delimiter without -f');
  if (!isField && options.values.has('d') && isGnu(process))
    return fail('an input delimiter may be specified only when operating on fields');
  let ranges: readonly Range[];
  try {
    ranges = rangesOf(lists[0]!, isField);
  } catch (error) {
    return fail((error as Error).message);
  }
  const isWanted = (_: unknown, index: number): boolean =>
    ranges.some(([from, to]) => index + 1 >= from && index + 1 <= to) !== options.has('C');
  const end = options.has('z') ? '\0' : '\n';
  const cutLine = (line: string): string => {
    if (!isField) return `${contentOf(bytesOf(line).filter(isWanted))}${end}`;
    const fields = line.split(delimiter || '\0');
    if (fields.length === 1) return options.has('s') ? '' : `${line}${end}`;
    return `${fields.filter(isWanted).join(options.value('O') ?? delimiter)}${end}`;
  };
  let status = 0;
  for (const file of options.operands.length > 0 ? options.operands : ['-']) {
    const content = file === '-' ? undefined : yield* readFileOrStdin(process, file);
    if (file !== '-' && content === undefined) {
      status = 1;
      continue;
    }
    const input = content === undefined ? process.stdin : textInput(content);
    for (let text = ''; ; yield moreInput(input)) {
      const { ended } = input;
      const lines = (text + input.take()).split(end);
      text = lines.pop()!;
      if (ended && text !== '') lines.push(text);
      if (lines.length > 0) process.stdout(lines.map(cutLine).join(''));
      if (ended) break;
    }
  }
  return status;
};
