import { millisecond, second } from '../../../runtime';
import { whyUnread } from '../../files';
import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { moreInput } from '../../input';
import type { Program } from '../../process';
import { sleep } from '../../process';
import { readFileText } from '../given';
import { hasLimitedReader } from './numbers';

/** Returns a function that applies cat's options, such as `-A` and `-n`, to text that arrives in chunks. */
function shownWith(letters: string): (text: string) => string {
  if (!/[AETvnbset]/.test(letters)) return (text) => text;
  const [ends, tabs, signs] = [/[AEe]/.test(letters), /[ATt]/.test(letters), /[Avet]/.test(letters)];
  let [number, begins, blank] = [0, true, false];
  return (text) =>
    text.replace(/[^\n]*\n|[^\n]+$/g, (line) => {
      const isEmpty = line === '\n';
      if (letters.includes('s') && isEmpty && blank) return '';
      blank = isEmpty;
      let shown = line;
      if (signs)
        // biome-ignore lint/suspicious/noControlCharactersInRegex: these are shown as ^A
        shown = shown.replace(/[\x00-\x08\x0b-\x1f\x7f]/g, (one) => `^${String.fromCharCode(one.charCodeAt(0) ^ 64)}`);
      if (tabs) shown = shown.replaceAll('\t', '^I');
      if (ends) shown = shown.replace(/\n$/, '$\n');
      const isNumbered = begins && (letters.includes('b') ? !isEmpty : letters.includes('n'));
      begins = line.endsWith('\n');
      return isNumbered ? `${String(++number).padStart(6)}\t${shown}` : shown;
    });
}

export const cat: Program = function* (process) {
  const files = process.argv.slice(1).filter((name) => !/^-./.test(name));
  const letters = process.argv
    .slice(1)
    .filter((name) => /^-./.test(name))
    .join('');
  const show = shownWith(letters);
  if (files.length === 0) files.push('-');
  let status = 0;
  for (const file of files) {
    if (file === '-') {
      for (;;) {
        const text = process.stdin.take();
        if (text !== '') process.stdout(show(text));
        if (process.stdin.ended) break;
        yield moreInput(process.stdin);
      }
      continue;
    }
    const path = normalizePath(file, process.cwd);
    const content = readFileText(process.fs, path);
    if (content === undefined) {
      process.stderr(
        process.fs.isFolder(path)
          ? `cat: ${isGnu(process) ? file : 'read error'}: Is a directory\n`
          : `cat: ${isGnu(process) ? file : `can't open '${file}'`}: ${whyUnread(process.fs, path)}\n`,
      );
      status = 1;
    } else if (path === '/dev/urandom' || path === '/dev/zero') {
      // The device never ends, so cat runs until its reader exits.
      for (let count = 0; ; count++) {
        process.stdout(content);
        // Slow down when a script reads /dev/urandom only to keep a CPU busy, so that the simulation doesn't really do
        // that work.
        const isLoad =
          path === '/dev/urandom' && count >= 32 && !process.descriptors?.get(1)?.file && !hasLimitedReader(process);
        yield sleep(process.sim, isLoad ? second : millisecond);
      }
    } else process.stdout(show(content));
  }
  return status;
};
