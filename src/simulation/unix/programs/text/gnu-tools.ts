import { bc } from '../../bc';
import { normalizePath } from '../../files/file-system';
import { readAll } from '../../input';
import { usualMachine } from '../../machine';
import { readOptions, refuse, usage } from '../../options';
import type { Program } from '../../process';
import { call, derive } from '../../run-command';
import { randomForSecrets, randomForShuffle, uuidText } from '../chance';
import { backupOptions } from '../files/backups';
import { readFileOrStdin } from '../given';

/** `envsubst ['$NAMES']` substitutes environment variables in its input. */
const envsubst: Program = function* (process) {
  if (process.argv[1] === '--version') {
    process.stdout('envsubst (GNU gettext-runtime) 0.21\n');
    return 0;
  }
  const [given, more] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (more !== undefined) throw new Error('too many arguments');
  const wanted = given === undefined ? undefined : new Set([...given.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name));
  if (wanted && process.argv.some((word) => word === '-v' || word === '--variables')) {
    process.stdout([...wanted].map((name) => `${name}\n`).join(''));
    return 0;
  }
  const text = yield* readAll(process);
  process.stdout(
    text.replace(/\$(?:\{([A-Za-z_]\w*)\}|([A-Za-z_]\w*))/g, (all, long: string | undefined, short: string) => {
      const name = long ?? short;
      return wanted && !wanted.has(name) ? all : (process.env.get(name) ?? '');
    }),
  );
  return 0;
};

/**
 * `shuf [-n COUNT] [-i LOW-HIGH | -e ARG...]` shuffles lines. The order is seeded with the time, so that a replay
 * repeats it.
 */
const shuf: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'er', values: 'ni', long: { 'head-count': 'n' } });
  if (options.wrong !== undefined) return usage(process, 'shuf [-n COUNT] [-i LOW-HIGH | -e WORD...]', options.wrong);
  const [low = 0, high = -1] = options.value('i')?.split('-').map(Number) ?? [];
  const [file, extra] = options.operands;
  if (extra !== undefined && !options.has('e')) return usage(process, 'shuf [FILE]', `extra operand ‘${extra}’`);
  const lines = options.value('i')
    ? Array.from({ length: Math.min(high - low + 1, 1_000_000) }, (_, index) => String(low + index))
    : options.has('e')
      ? [...options.operands]
      : (yield* readFileOrStdin(process, file))
          ?.split(/(?<=\n)/)
          .filter((line) => line !== '')
          .map((line) => line.replace(/\n$/, ''));
  if (!lines) return 1;
  if (options.has('r') && !options.values.has('n')) return refuse(process, '-r without -n');
  const next = randomForShuffle(process);
  for (let left = lines.length - 1; left > 0; left--) {
    const other = next() % (left + 1);
    [lines[left], lines[other]] = [lines[other]!, lines[left]!];
  }
  const count = Number(options.value('n') ?? lines.length);
  const repeats = options.has('r') && lines.length > 0;
  const drawn = repeats
    ? Array.from({ length: Math.min(count, 1_000_000) }, () => lines[next() % lines.length])
    : lines;
  process.stdout(
    drawn
      .slice(0, count)
      .map((line) => `${line}\n`)
      .join(''),
  );
  return 0;
};

/**
 * `install [-d] [-m MODE] [-o OWNER] [-g GROUP] FROM... TO` copies files or creates folders, and sets their mode and
 * owner.
 */
const install: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), {
    flags: 'bdDvCps',
    values: 'mogtS',
    long: {
      ...backupOptions,
      directory: 'd',
      mode: 'm',
      owner: 'o',
      group: 'g',
      'target-directory': 't',
      verbose: 'v',
      compare: 'C',
    },
  });
  const folder = options.value('t');
  const from = options.has('d') || folder !== undefined ? options.operands : options.operands.slice(0, -1);
  const to = folder ?? options.operands.at(-1) ?? '';
  const isInside = folder !== undefined || process.fs.isFolder(normalizePath(to, process.cwd));
  const made = options.has('d') ? from : isInside ? from.map((path) => `${to}/${path.replace(/^.*\//, '')}`) : [to];
  const verbose = options.has('v') ? ['-v'] : [];
  const backups = [
    ...(options.has('b') ? [options.values.has('b') ? `--backup=${options.value('b')}` : '-b'] : []),
    ...(options.values.has('S') ? [`--suffix=${options.value('S')}`] : []),
  ];
  const replaced = new Set(made.filter((name) => process.fs.exists(normalizePath(name, process.cwd))));
  const steps = options.has('d')
    ? [['mkdir', '-p', ...verbose, ...from]]
    : [
        ...(options.has('D') ? [['mkdir', '-p', ...verbose, folder ?? (to.replace(/\/?[^/]*$/, '') || '.')]] : []),
        from[0] === '/dev/null' ? ['touch', ...made] : ['cp', '-f', ...verbose, ...backups, ...from, to],
      ];
  steps.push(['chmod', options.value('m') ?? '755', ...made]);
  const [owner = '', group] = [options.value('o'), options.value('g')];
  if (owner !== '' || group !== undefined)
    steps.push(['chown', group === undefined ? owner : `${owner}:${group}`, ...made]);
  const stderr = (text: string) => process.stderr(text.replace(/^\w+:/, 'install:'));
  const stdout = (text: string) => {
    const name = / -> '(.*)'\n/.exec(text)?.[1];
    if (name !== undefined && replaced.has(name) && !text.includes(' (backup: ')) process.stdout(`removed '${name}'\n`);
    process.stdout(text.replace(/^mkdir: created/, 'install: creating'));
  };
  for (const argv of steps) {
    const status = yield* call(derive(process, { argv, stdout, stderr }));
    if (status !== 0) return status;
  }
  return 0;
};

/** `getconf NAME` prints a system value, such as the page size or the number of CPUs. */
const getconf: Program = ({ argv: [, name = ''], machine = usualMachine, stdout, stderr }) => {
  const known: Readonly<Record<string, number>> = {
    ...{ ARG_MAX: 2_097_152, LONG_BIT: 64, NAME_MAX: 255, PAGESIZE: 4_096, PAGE_SIZE: 4_096, PATH_MAX: 4_096 },
    ...{ _NPROCESSORS_CONF: machine.cpus, _NPROCESSORS_ONLN: machine.cpus, CLK_TCK: 100 },
    _PHYS_PAGES: Math.floor(machine.memory / 4_096),
  };
  const value = Object.hasOwn(known, name) ? known[name] : undefined;
  if (value === undefined) stderr(`getconf: Unrecognized variable \`${name}'\n`);
  else stdout(`${value}\n`);
  return value === undefined ? 2 : 0;
};

/** Small GNU tools that scripts on a machine use. */
export const gnuTools = {
  bc,
  envsubst,
  getconf,
  install,
  shuf,
  uuidgen: (process) => {
    const next = randomForSecrets(process);
    const digits = Array.from({ length: 32 }, () => (next() % 16).toString(16)).join('');
    process.stdout(`${uuidText(digits)}\n`);
    return 0;
  },
} satisfies Readonly<Record<string, Program>>;
