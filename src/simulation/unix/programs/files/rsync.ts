import { translateWildcards } from '../../../../formats/wildcards';
import { keepFacts } from '../../files';
import { normalizePath } from '../../files/file-system';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { reportUnsimulated } from '../without';
import type { Side } from './copy-sides';
import { copyBetweenSides, isSameCopySide } from './copy-sides';

/** Matches the rsync options whose value is the next argument. */
const valued =
  /^(?:-[a-zA-Z]*[efTM]|--(?:exclude|include|filter|rsh|chmod|chown|exclude-from|files-from|link-dest|port|bwlimit|timeout))$/;

/**
 * Matches the unsimulated rsync options that protect files from changes or deletion, or that change the target paths.
 */
const unknown =
  /^(?:-[a-zA-Z]*[CfFR]|--(?:backup-dir|suffix|filter|include|exclude-from|files-from|existing|m(?:ax|in)-|relative|list-only|remove-s|cvs-))/;

/**
 * Returns true if an `--exclude` pattern matches a path. A pattern matches at any depth, or only at the top if it
 * starts with a slash.
 */
function isExcluded(path: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => {
    const name = pattern.replace(/\/$/, '');
    const source = name.startsWith('/')
      ? `^${translateWildcards(name.slice(1))}`
      : `(?:^|/)${translateWildcards(name)}`;
    return new RegExp(`${source}(?:/|$)`).test(path);
  });
}

/** Access to the files of other machines. Only a machine's shell has it. */
interface Remote {
  sideOf(process: Process, word: string): Run<Side | undefined>;
  sourcesOf(process: Process, word: string): Run<readonly Side[] | undefined>;
  lacksFolder(process: Process, folder: Side): boolean;
  keep(process: Process, machine: string): Run<void>;
}

export const rsyncBetween =
  (remote?: Remote): Program =>
  (process) =>
    rsync(process, remote);

/**
 * `rsync [-avz] [--delete] [--exclude PATTERN] FROM... TO` synchronizes files. Either side may be `[USER@]NODE:PATH`.
 */
function* rsync(process: Process, remote?: Remote): Run {
  const given = process.argv.slice(1);
  const words = given.filter((word, index) => !word.startsWith('-') && !valued.test(given[index - 1] ?? ''));
  const has = (pattern: RegExp): boolean => given.some((word) => pattern.test(word));
  if (has(/^--version$/)) {
    process.stdout('rsync  version 3.2.7  protocol version 31\n');
    return 0;
  }
  const excluded = given.flatMap((word, index) =>
    word === '--exclude' ? [given[index + 1] ?? ''] : word.startsWith('--exclude=') ? [word.slice(10)] : [],
  );
  const target = words.pop();
  // An empty name, such as that from an unset variable, must not mean the working folder.
  if (!target || words.length === 0 || words.includes('')) {
    process.stderr('rsync error: syntax or usage error (code 1) at main.c(1795) [client=3.2.7]\n');
    return 1;
  }
  const far = remote ? undefined : [...words, target].find((word) => /^[^/]+:/.test(word));
  if (far !== undefined) return reportUnsimulated(process, `other hosts, as in ${far}`);
  const local = (word: string): Side => ({ fs: process.fs, path: normalizePath(word, process.cwd) });
  const to = remote ? yield* remote.sideOf(process, target) : local(target);
  if (!to) return 255;
  // Unsimulated options are refused only for a local target, where the files are real. On another machine, extra copies
  // do no harm.
  const refused = to.machine === undefined ? given.find((word) => unknown.test(word)) : undefined;
  if (refused !== undefined) return reportUnsimulated(process, `the option ${refused}`);
  const keepsOld = has(/^(?:-[a-zA-Z]*b|--backup$)/);
  if (keepsOld && has(/^--delete/) && to.machine === undefined)
    return reportUnsimulated(process, '--backup with --delete');
  const isDeep = has(/^(?:-[b-zA-Z]*a[a-zA-Z]*|-[a-zA-Z]*r[a-zA-Z]*|--archive|--recursive)$/);
  const itemizes = has(/^(?:-[a-zA-Z]*i[a-zA-Z]*|--itemize-changes)$/);
  const isDry = has(/^(?:-[a-zA-Z]*n[a-zA-Z]*|--dry-run)$/);
  const isArchive = has(/^(?:-[a-zA-Z]*a[a-zA-Z]*|--archive)$/);
  const keepsLinks = (isArchive || has(/^(?:-[a-zA-Z]*l[a-zA-Z]*|--links)$/)) && !has(/^(?:-[a-zA-Z]*L|--copy-links)/);
  const archive = ({ fs, path }: Side, target: string): void => {
    const stat = isArchive && !isDry ? fs.stat(path) : undefined;
    if (stat) keepFacts(to.fs, target, stat);
  };
  const told: string[] = [];
  let size = 0;
  const isNew = !to.fs.exists(to.path);
  if (
    !isDry &&
    !has(/^--(?:mkpath|rsync-path)/) &&
    remote?.lacksFolder(process, { ...to, path: normalizePath('..', to.path) })
  ) {
    process.stderr(`rsync: [Receiver] mkdir "${to.path}" failed: No such file or directory (2)\n`);
    return 11;
  }
  const transfer = (from: Side, path: string, into: string): void => {
    // The source folder may contain the target, which must not be copied into itself.
    if (path !== '' && (isExcluded(path, excluded) || isSameCopySide(from, to))) return;
    const target = normalizePath(into, to.path);
    const link = keepsLinks && path !== '' ? from.fs.readLink(from.path) : undefined;
    if (link !== undefined) {
      if (to.fs.readLink(target) === link) return;
      told.push(`${into} -> ${link}`);
      if (isDry) return;
      if (to.fs.stat(target, true)?.kind !== 'folder') to.fs.remove(target);
      to.fs.link(target, link);
      return;
    }
    if (!from.fs.isFolder(from.path)) {
      const content = from.fs.read(from.path) ?? '';
      size += content.length;
      const isNewer = (to.fs.stat(target)?.modified ?? 0) > (from.fs.stat(from.path)?.modified ?? 0);
      const stays = has(/^--ignore-existing$/) ? to.fs.exists(target) : isNewer && has(/^(?:-[a-zA-Z]*u|--update$)/);
      const isThere = to.fs.read(target) === content;
      // Copy even an identical file to another machine: its home folder only mirrors the local files until it gets its
      // own copies.
      if (isThere && !stays && !isDry && to.machine !== undefined && to.machine !== process.hostname)
        copyBetweenSides(from, { ...to, path: target });
      if (stays || isThere) return;
      told.push(into);
      if (itemizes)
        process.stdout(
          `${to.machine ? '<' : '>'}f${to.fs.exists(target) ? '.st......' : '+++++++++'} ${into.replace(/^\.\.\//, '')}\n`,
        );
      if (isDry) return;
      const above = normalizePath('..', target);
      if (!to.fs.isFolder(above)) to.fs.makeFolder(above);
      if (keepsOld && to.fs.stat(target)?.kind === 'file')
        copyBetweenSides({ ...to, path: target }, { ...to, path: `${target}~` });
      copyBetweenSides(from, { ...to, path: target });
      archive(from, target);
      return;
    }
    if (!to.fs.isFolder(target)) {
      told.push(`${into || '.'}/`);
      if (!isDry) to.fs.makeFolder(target);
    }
    const names = from.fs.list(from.path);
    if (has(/^--delete/) && to.fs.isFolder(target))
      for (const name of to.fs.list(target)) {
        const gone = [into, name].filter(Boolean).join('/');
        if (names.includes(name) || isExcluded(gone, excluded)) continue;
        told.push(`deleting ${gone}`);
        if (!isDry) to.fs.remove(normalizePath(name, target));
      }
    // rsync copies a folder's files before its subfolders.
    const isFolder = (name: string): number => Number(from.fs.isFolder(normalizePath(name, from.path)));
    for (const name of names.toSorted((one, other) => isFolder(one) - isFolder(other)))
      transfer(
        { ...from, path: normalizePath(name, from.path) },
        [path, name].filter(Boolean).join('/'),
        [into, name].filter(Boolean).join('/'),
      );
    archive(from, target);
  };
  let status = 0;
  const sources: (readonly [word: string, from: Side])[] = [];
  for (const word of words) {
    const found = remote ? yield* remote.sourcesOf(process, word) : [local(word)];
    if (!found) return 255;
    sources.push(...found.map((from) => [word, from] as const));
  }
  for (const [word, from] of sources) {
    const name = from.path.replace(/^.*\//, '');
    if (!from.fs.exists(from.path)) {
      process.stderr(`rsync: [sender] link_stat "${from.path}" failed: No such file or directory (2)\n`);
      status = 23;
    } else if (!isDeep && from.fs.isFolder(from.path)) process.stdout(`skipping directory ${name}\n`);
    // A trailing slash copies a folder's contents. Without it, the folder itself is copied, and a file may get a new
    // name.
    else if (/\/$|^\.$|\/\.$/.test(word)) transfer(from, '', '');
    else if (from.fs.isFolder(from.path) || target.endsWith('/') || to.fs.isFolder(to.path)) transfer(from, name, name);
    else transfer({ ...from }, name, `../${to.path.replace(/^.*\//, '')}`);
  }
  if (remote && to.machine !== undefined && !isDry) yield* remote.keep(process, to.machine);
  if (has(/^(?:-[a-zA-Z]*v[a-zA-Z]*|--verbose|--progress)$/)) {
    if (isNew && to.fs.isFolder(to.path)) told.unshift(`created directory ${target.replace(/^[^/]*:|\/$/g, '')}`);
    const sent = size + 100 * (told.length + 1);
    process.stdout(
      `sending incremental file list\n${told.map((path) => `${path.replace(/^\.\.\//, '')}\n`).join('')}\n` +
        `sent ${sent.toLocaleString('en')} bytes  received 35 bytes  ${(2 * (sent + 35)).toLocaleString('en')}.00 bytes/sec\n` +
        `total size is ${size.toLocaleString('en')}  speedup is ${(size / (sent + 35)).toFixed(2)}\n`,
    );
  }
  return status;
}
