import { normalizePath } from '../../files/file-system';
import { reportGap } from '../../gap';
import { isOfPackage } from '../../gnu';
import { readAll } from '../../input';
import { libraryProgram } from '../../library/command';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { derive } from '../../run-command';
import { fitsPattern } from '../../shell/expansion/pattern';
import { readFileText } from '../given';

/**
 * Removes the hunks that only add or remove empty lines from diff's output. With `withBlanks`, whitespace-only lines
 * count as empty.
 */
function withoutBlankChanges(answer: string, withBlanks: boolean): string {
  const hunks = answer.split(/^(?=\d|@@|\*{15}$)/m);
  const head = /^[-*]{3} /.test(answer) ? hunks.shift()! : '';
  const changed = head.startsWith('-') ? /^[-+]([^\n]*)/gm : /^[-+!<>] ([^\n]*)/gm;
  const kept = hunks.filter((hunk) =>
    [...hunk.matchAll(changed)].some(([, line]) => (withBlanks ? line!.trim() : line)),
  );
  return kept.length > 0 ? head + kept.join('') : '';
}

/** Matches the diff options that are implemented by editing the library's output. */
const reshaping = /^-[a-zA-Z]*B|^--(?:label=|ignore-blank-lines)/;

/** A file is binary if this many bytes at its start contain a NUL. */
const firstBlock = 4_096;

/** Compares two files if at least one is binary. Returns undefined if both are text, or if one is missing. */
function* compareBinary(process: Process, options: readonly string[], ...names: string[]): Run<number | undefined> {
  if (options.some((word) => /^-[a-zA-Z]*a|^--text$/.test(word))) return undefined;
  const missing = hasNew(options) ? '' : undefined;
  const texts = names.map((name) =>
    name === '-' ? '' : (readFileText(process.fs, normalizePath(name, process.cwd)) ?? missing),
  );
  if (texts.includes(undefined) || !texts.some((text) => text!.slice(0, firstBlock).includes('\0'))) return undefined;
  if (names.includes('-')) texts[names.indexOf('-')] = yield* readAll(process);
  const isSame = texts[0] === texts[1];
  const isPlain = isBrief(options) || !isOfPackage(process, 'diffutils');
  if (!isSame) process.stdout(`${isPlain ? 'Files' : 'Binary files'} ${names.join(' and ')} differ\n`);
  else if (options.some((word) => /^-[a-zA-Z]*s|^--report-identical/.test(word)))
    process.stdout(`Files ${names.join(' and ')} are identical\n`);
  return isSame ? 0 : 1;
}

const isBrief = (options: readonly string[]): boolean => options.some((word) => /^-[a-zA-Z]*q|^--brief/.test(word));

/** Compares two files, adding support for `-B` and `--label`. */
function* compareFiles(process: Process, options: readonly string[], one: string, other: string): Run {
  const binary = yield* compareBinary(process, options, one, other);
  if (binary !== undefined) return binary;
  if (!options.some((word) => reshaping.test(word))) return yield* byLibrary(process, options, one, other);
  const has = (letters: string, long: string) =>
    options.some((word) => new RegExp(`^-[a-zA-Z]*[${letters}]|^--${long}`).test(word));
  const plain = options
    .map((word) => (/^-[a-zA-Z]+$/.test(word) ? word.replace(/[Bq]/g, '') : word))
    .filter((word) => !reshaping.test(word) && word !== '--brief');
  let text = '';
  const status = yield* byLibrary(derive(process, { stdout: (more) => (text += more) }), plain, one, other);
  const [first = one, second = other] = options.flatMap((word) => /^--label=(.*)/s.exec(word)?.[1] ?? []);
  if (status === 1 && has('B', 'ignore-blank-lines')) text = withoutBlankChanges(text, has('wbZ', 'ignore-.*space'));
  if (status === 1 && text === '') return 0;
  if (status === 1 && isBrief(options)) text = `Files ${first} and ${second} differ\n`;
  process.stdout(text.replace(/^([-*]{3} ).*\n([-+]{3} ).*/, (_, a, b) => `${a}${first}\n${b}${second}`));
  return status;
}

/** Compares two files with the library's diff, which supports neither `-r` nor `-N`. */
function* byLibrary(process: Process, options: readonly string[], one: string, other: string): Run {
  const plain = options
    .map((word) => (/^-[a-zA-Z]+$/.test(word) ? word.replace(/[arN]/g, '') : word))
    .filter((word) => word !== '-' && !/^--(?:recursive|new-file|text|exclude=.*)$/.test(word));
  const isThere = (name: string) => name === '-' || process.fs.exists(normalizePath(name, process.cwd));
  const names = [one, other].map((name) => (hasNew(options) && !isThere(name) ? '/dev/null' : name));
  const stdout = (text: string): void => {
    const missing = names.indexOf('/dev/null');
    const sign = missing === 0 ? '---' : '+++';
    process.stdout(missing < 0 ? text : text.replace(`${sign} /dev/null`, `${sign} ${missing === 0 ? one : other}`));
  };
  const result = libraryProgram(derive(process, { argv: ['diff', ...plain, ...names], stdout }));
  return typeof result === 'number' ? result : yield* result;
}

const hasNew = (options: readonly string[]): boolean => options.some((word) => /^-[a-zA-Z]*N|^--new-file$/.test(word));

/** Compares two files or folders. Returns 0 if they are equal, 1 if they differ, and 2 on an error. */
function* compare(process: Process, options: readonly string[], one: string, other: string): Run {
  const { fs, cwd, stdout } = process;
  const [a, b] = [normalizePath(one, cwd), normalizePath(other, cwd)];
  if (!fs.isFolder(a) && !fs.isFolder(b)) {
    if (fs.read(a) === fs.read(b)) return 0;
    let text = '';
    const status = yield* compareFiles(derive(process, { stdout: (more) => (text += more) }), options, one, other);
    if (isBrief(options)) text &&= `Files ${one} and ${other} differ\n`;
    else if (!/^(?:Binary f|F)iles /.test(text))
      text &&= `diff ${options.join(' ').replace(/([uc]) --around=/, (_, form) => form.toUpperCase())} ${one} ${other}\n${text}`;
    stdout(text);
    return status;
  }
  let status = 0;
  const listed = [a, b].flatMap((folder) => (fs.isFolder(folder) ? fs.list(folder) : []));
  const excluded = options.flatMap((word) => /^--exclude=(.*)/.exec(word)?.[1] ?? []);
  for (const name of [...new Set(listed)].sort()) {
    if (excluded.some((pattern) => fitsPattern(pattern, name))) continue;
    const missing = hasNew(options) ? -1 : [a, b].findIndex((folder) => !fs.exists(`${folder}/${name}`));
    if (missing >= 0) stdout(`Only in ${missing === 0 ? other : one}: ${name}\n`);
    const found = missing >= 0 ? 1 : yield* compare(process, options, `${one}/${name}`, `${other}/${name}`);
    status = Math.max(status, found);
  }
  return status;
}

/** Rewrites `-U 1`, `-C1` and `--unified=1` as the library's `--around` option. */
const withLinesAround = (words: readonly string[]): string[] =>
  words
    .flatMap((word, at) => (/^-[a-zA-Z]*[UC]$/.test(word) ? word + (words[at + 1] ?? '') : word))
    .filter((_, at) => !/^-[a-zA-Z]*[UC]$/.test(words[at - 1] ?? ''))
    .flatMap((word) => {
      const [, others = '', form, lines] = /^-([a-zA-Z]*)(U|C|-unified=|-context=)(\d+)$/.exec(word) ?? [];
      return form ? [`-${others}${/u/i.test(form) ? 'u' : 'c'}`, `--around=${lines}`] : word;
    });

/** `diff` compares files, and with `-r` folders. */
export const diff: Program = function* (process) {
  const given = withLinesAround(process.argv.slice(1))
    .map((word, at, all) => (/^(?:-L|--label)$/.test(all[at - 1] ?? '') ? `--label=${word}` : word))
    .map((word, at, all) => (/^(?:-x|--exclude)$/.test(all[at - 1] ?? '') ? `--exclude=${word}` : word))
    .filter((word) => !/^(?:--color.*|-[xL]|--exclude|--label)$/.test(word));
  const refused = given.find((word) => /^-[a-zA-Z]*[Iy]|^--(?:side-by-side|[\w-]+-format|ignore-matching)/.test(word));
  if (refused) {
    // Exits with 2, because 1 would mean that the files differ.
    reportGap(process, `diff: ${refused} isn't simulated\n`);
    return 2;
  }
  // BusyBox's diff prints only the unified format.
  const words = isOfPackage(process, 'diffutils') ? given : ['-u', ...given];
  const options = words.filter((word) => /^-./.test(word));
  const [one, other] = words.filter((word) => !/^-./.test(word));
  const whole = options.some((word) => /^-[a-zA-Z]*r|^--recursive$/.test(word));
  const isFolder = (name: string) => process.fs.isFolder(normalizePath(name, process.cwd));
  if (one !== undefined && other !== undefined) {
    if (whole && isFolder(one) && isFolder(other)) return yield* compare(process, options, one, other);
    if (isFolder(other) && !isFolder(one))
      return yield* compareFiles(process, options, one, `${other}/${one.replace(/.*\//, '')}`);
    if (whole || hasNew(options) || options.some((word) => /^-[a-z]*a|^--text$/.test(word) || reshaping.test(word)))
      return yield* compareFiles(process, options, one, other);
    const binary = yield* compareBinary(process, options, one, other);
    if (binary !== undefined) return binary;
  }
  const result = libraryProgram(derive(process, { argv: ['diff', ...words] }));
  return typeof result === 'number' ? result : yield* result;
};
