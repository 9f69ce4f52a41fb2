import { moreInput } from '../../input';
import { readOptions, usage } from '../../options';
import type { Input, Process, Program } from '../../process';
import { textInput } from '../../process';
import type { Run } from '../../run-command';
import { readFileOrStdin } from '../given';

/** `fold [-bs] [-w WIDTH] [FILE...]` wraps lines, and prints each as soon as it is full. */
export const fold: Program = function* (process) {
  const words = process.argv.slice(1).map((word) => word.replace(/^-(?=\d)/, '-w'));
  const options = readOptions(words, { flags: 'bs', values: 'w', long: { width: 'w', spaces: 's', bytes: 'b' } });
  if (options.wrong !== undefined) return usage(process, 'fold [-bs] [-w WIDTH] [FILE]...', options.wrong);
  const width = Number(options.value('w') ?? 80);
  if (!(width >= 1)) {
    process.stderr(`fold: invalid number of columns: ‘${options.value('w')}’\n`);
    return 1;
  }
  let status = 0;
  for (const file of options.operands.length > 0 ? options.operands : ['-']) {
    const content = file === '-' ? null : yield* readFileOrStdin(process, file);
    if (content === undefined) status = 1;
    else yield* folded(process, content === null ? process.stdin : textInput(content), width, options.has('s'));
  }
  return status;
};

function* folded(process: Process, input: Input, width: number, atBlanks: boolean): Run<void> {
  let text = '';
  for (;;) {
    const { ended } = input;
    text += input.take();
    let result = '';
    let from = 0;
    for (;;) {
      const end = text.indexOf('\n', from);
      const isWhole = end >= 0 && end - from <= width;
      if (!isWhole && text.length - from <= width) break;
      const blank = isWhole || !atBlanks ? -1 : text.lastIndexOf(' ', from + width - 1);
      const to = isWhole ? end : blank >= from ? blank + 1 : from + width;
      result += `${text.slice(from, to)}\n`;
      from = isWhole ? to + 1 : to;
    }
    text = text.slice(from);
    process.stdout(ended ? result + text : result);
    if (ended) return;
    yield moreInput(input);
  }
}
