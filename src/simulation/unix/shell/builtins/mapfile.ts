import { readOptions } from '../../options';
import type { Run } from '../../run-command';
import type { Shell } from '../shell';
import { evaluate } from './control';
import { nextLine } from './read';

/**
 * Reads lines into an array: `mapfile [-t] [-d END] [-n COUNT] [-O ORIGIN] [-s SKIPPED] [-C COMMAND -c EVERY] [NAME]`.
 */
export function* mapfile(words: readonly string[], shell: Shell): Run {
  const options = readOptions(words, { flags: 't', values: 'ndsuOCc' });
  const source = shell.fds.get(Number(options.value('u') ?? 0))?.source;
  const end = options.value('d') === undefined ? '\n' : (options.value('d')![0] ?? '\0');
  const skipped = Number(options.value('s') ?? 0);
  const most = Number(options.value('n') ?? 0) || Number.POSITIVE_INFINITY;
  const name = options.operands[0] ?? 'MAPFILE';
  const origin = Number(options.value('O') ?? 0);
  const lines = new Map<string, string>(
    options.value('O') === undefined
      ? []
      : Object.entries(Object.fromEntries((shell.variables.get(name)?.value ?? new Map()) as Map<string, string>)),
  );
  const callback = options.value('C');
  const every = Number(options.value('c') ?? 5_000) || 5_000;
  for (let count = 0; source && count < skipped + most; count++) {
    const line = yield* nextLine(source, shell, Number.POSITIVE_INFINITY, end);
    if (line === undefined || line === '') break;
    if (count < skipped) continue;
    const text = (options.has('t') || end === '\0') && line.endsWith(end) ? line.slice(0, -1) : line;
    const index = origin + count - skipped;
    if (callback !== undefined && (count - skipped + 1) % every === 0)
      yield* evaluate([callback, String(index), `'${text.replaceAll("'", "'\\''")}'`], shell);
    lines.set(String(index), shell.valueFor(name, text));
  }
  shell.variables.set(name, lines);
  return 0;
}
