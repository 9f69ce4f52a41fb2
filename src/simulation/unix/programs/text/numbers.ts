import { second } from '../../../runtime';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import { formatPrintf } from './printf';

/** The number of lines that `seq` and `yes` write at once before simulated time advances. */
const burst = 256;

/** `seq [-w] [-s TEXT] [FIRST [STEP]] LAST` prints a sequence of numbers. */
export const seq: Program = function* (process) {
  // Negative numbers aren't options.
  const words = process.argv.slice(1);
  const dashed = words.findIndex((word) => /^-[\d.]/.test(word));
  const options = readOptions(dashed < 0 ? words : words.slice(0, dashed), {
    flags: 'w',
    values: 'sf',
    long: { separator: 's', format: 'f', 'equal-width': 'w' },
    inOrder: true,
  });
  const texts = [...options.operands, ...(dashed < 0 ? [] : words.slice(dashed))];
  const numbers = texts.map((text) => (text.trim() === '' ? Number.NaN : Number(text)));
  const wrong = texts[numbers.findIndex(Number.isNaN)];
  if (wrong !== undefined && !isGnu(process)) {
    process.stderr(`seq: invalid number '${wrong}'\n`);
    return 1;
  }
  if (options.wrong !== undefined || texts.length === 0 || texts.length > 3 || wrong !== undefined)
    return usage(
      process,
      'seq [-w] [-s SEP] [FIRST [INC]] LAST\n\nPrint numbers from FIRST to LAST, in steps of INC.\nFIRST, INC default to 1.\n\n\t-w\tPad to last with leading zeros\n\t-s SEP\tString separator',
      options.wrong ?? (wrong === undefined ? undefined : `invalid floating point argument: '${wrong}'`),
    );
  const first = numbers.length > 1 ? numbers[0]! : 1;
  const step = numbers.length > 2 ? numbers[1]! : 1;
  if (step === 0 && isGnu(process)) return usage(process, '', `invalid Zero increment value: ‘${texts[1]}’`);
  const last = numbers.at(-1)!;
  const decimals = Math.max(...texts.slice(0, -1).map((text) => text.split('.')[1]?.length ?? 0), 0);
  const width = options.has('w') ? Math.max(first.toFixed(decimals).length, last.toFixed(decimals).length) : 0;
  const separator = options.value('s') ?? '\n';
  let text = '';
  let index = 0;
  for (; ; index++) {
    const value = first + index * step;
    if (step >= 0 ? value > last + 1e-9 : value < last - 1e-9) break;
    const digits = decimals === 0 && Number.isSafeInteger(value) ? String(value) : value.toFixed(decimals);
    const padded = digits.startsWith('-')
      ? `-${digits.slice(1).padStart(width - 1, '0')}`
      : digits.padStart(width, '0');
    const shown = options.value('f') === undefined ? padded : formatPrintf(options.value('f')!, [digits]).text;
    text += `${index === 0 ? '' : separator}${shown}`;
    if ((index + 1) % burst !== 0) continue;
    process.stdout(text);
    text = '';
    yield process.turn?.() ?? sleep(process.sim, second / 1_000);
  }
  if (index > 0) process.stdout(`${text}\n`);
  return 0;
};

/** The most bursts that `yes` writes at full speed, 128 MB in total. */
const quickBursts = 2_048;

/**
 * Returns true if one of the next three processes in a pipeline exits after reading enough, as `head` and `dd count=`
 * do.
 */
export const hasLimitedReader = ({ processes, pid }: Process): boolean =>
  [1, 2, 3].some((next) => /^(?:head(?: |$)|dd .*\bcount=)/.test(processes.get(pid + next)?.argv.join(' ') ?? ''));

/** `yes [TEXT...]` prints a line repeatedly, in bursts, until its reader exits. */
export const yes: Program = function* (process) {
  const { argv, sim, stdout } = process;
  const line = `${argv.length > 1 ? argv.slice(1).join(' ') : 'y'}\n`;
  // Write fast if the reader will stop, as in `yes | head -c 10M`. Any other reader would consume the output forever,
  // so write slowly.
  for (let count = 0; ; count++) {
    const isQuick = count < quickBursts && hasLimitedReader(process);
    stdout(line.repeat(isQuick && count > 0 ? Math.ceil(65_536 / line.length) : burst));
    yield sleep(sim, isQuick ? second / 10_000 : second);
  }
};
