import { normalizePath } from '../../files/file-system';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';

export const mktemp: Program = (process) => {
  const options = readOptions(process.argv.slice(1), {
    flags: 'dqtu',
    values: 'ps',
    long: {
      suffix: 's',
      directory: 'd',
      tmpdir: 't',
      'dry-run': 'u',
      quiet: 'q',
    },
  });
  if (options.wrong !== undefined) return usage(process, 'mktemp [-dt] [-p DIR] [TEMPLATE]', options.wrong);
  const [template = 'tmp.XXXXXXXXXX'] = options.operands;
  const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';
  // GNU mktemp treats the text after the last X as a suffix.
  const [, front = '', marks = '', back = ''] = (isGnu(process) ? /^(.*?)(X*)([^X/]*)$/s : /^(.*?)(X*)$/s).exec(
    template,
  )!;
  const count = marks.length;
  if (count < 3 && isGnu(process)) {
    process.stderr(`mktemp: too few X's in template ‘${template}’\n`);
    return 1;
  }
  if (count < 6 && !isGnu(process)) return usage(process, 'mktemp [-dt] [-p DIR] [TEMPLATE]');
  const isTemporary = options.has('t') || options.values.has('p') || options.operands.length === 0;
  const folder = isTemporary
    ? options.value('p') || options.value('t') || process.env.get('TMPDIR') || '/tmp'
    : undefined;
  const named = (middle: string): string =>
    `${folder?.replace(/\/?$/, '/') ?? ''}${front}${middle}${back}${options.value('s') ?? ''}`;
  // Names are derived from the time and the PID, so that a replay produces the same ones.
  let seed = (Math.floor(process.sim.now / 1_000) % 1_000_003) * 31 + process.pid * 7;
  for (;;) {
    let end = '';
    for (let index = 0; index < count; index++) {
      seed = (seed * 48_271 + 11) % 2_147_483_647;
      end += letters[seed % letters.length];
    }
    const name = named(end);
    const path = normalizePath(name, process.cwd);
    if (process.fs.exists(path)) continue;
    if (!options.has('u')) {
      if (!process.anyFile && !process.fs.isFolder(normalizePath('..', path))) {
        const made = `failed to create ${options.has('d') ? 'directory' : 'file'} via template ‘${named(marks)}’`;
        if (!options.has('q')) process.stderr(`mktemp: ${made}: No such file or directory\n`);
        return 1;
      }
      if (options.has('d')) process.fs.makeFolder(path);
      else process.fs.write(path, '');
      process.fs.change(path, { mode: options.has('d') ? 0o700 : 0o600 });
    }
    process.stdout(`${name}\n`);
    return 0;
  }
};
