import { isOfPackage } from '../../gnu';
import { usualMachine } from '../../machine';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { gnuSize, humanSize } from '../human';

/** Returns the values for the columns of `free`, in bytes. */
export function memoryLines(total: number): readonly number[] {
  const used = Math.floor(total / 16);
  const cached = Math.floor(total / 8);
  return [total, used, total - used - cached, 9_166_848, cached, total - used - 10 * 1_024 ** 2];
}

/** `free [-bkmgh]` prints the machine's memory, regardless of the container's limit. */
export const free: Program = (process) => {
  const options = readOptions(process.argv.slice(1), { flags: 'bkmgth' });
  if (options.wrong !== undefined) return usage(process, 'free [-bkmgh]', options.wrong);
  const unit = options.has('b') ? 1 : options.has('m') ? 1_024 ** 2 : options.has('g') ? 1_024 ** 3 : 1_024;
  const gnu = isOfPackage(process, 'procps');
  const human = (bytes: number) => (gnu ? `${gnuSize(bytes)}${bytes < 1_024 ? 'B' : 'i'}` : humanSize(bytes));
  const text = (bytes: number) => (options.has('h') ? human(bytes) : String(Math.floor(bytes / unit)));
  const titles = ['total', 'used', 'free', 'shared', 'buff/cache', 'available'];
  const numbers = memoryLines((process.machine ?? usualMachine).memory).map((bytes) => text(bytes));
  const begin = (title: string) => title.padEnd(gnu ? 8 : 7);
  process.stdout(`${begin('')}${titles.map((title) => title.padStart(12)).join('')}\n`);
  process.stdout(`${begin('Mem:')}${numbers.map((number) => number.padStart(12)).join('')}\n`);
  process.stdout(
    `${begin('Swap:')}${[0, 0, 0]
      .map(text)
      .map((number) => number.padStart(12))
      .join('')}\n`,
  );
  return 0;
};
