import type { Process, Program } from '../../../simulation/unix';
import { normalizePath } from '../../../simulation/unix/files/file-system';
import { optionValue } from '../../../simulation/unix/option-value';
import type { ShellOutside } from '../../../terminal/shell/outside';
import { Repository } from './repository';

/** Git options that take the next argument as their value. */
const valued =
  /^(?:-[bcCjou]|--(?:branch|config|depth|filter|git-dir|jobs|origin|reference|separate-git-dir|shallow-since|template|upload-pack|work-tree))$/;

const operandsOf = (words: readonly string[]): string[] =>
  words.filter((word, index) => !word.startsWith('-') && !valued.test(words[index - 1] ?? ''));

/** Imitates `git clone ADDRESS [FOLDER]`. Only the repository that the script is in can be cloned. */
function clone(process: Process, words: readonly string[]): number | undefined {
  const { cwd, fs, stderr } = process;
  const [address = '', folder = address.replace(/\/+$/, '').replace(/^.*[/:]|\.git$/g, '')] = operandsOf(words);
  const target = normalizePath(folder, cwd);
  if (address !== '' && fs.isFolder(target) && fs.list(target).length > 0) {
    stderr(`fatal: destination path '${folder}' already exists and is not an empty directory.\n`);
    return 128;
  }
  const here = Repository.at(address, process);
  const files = [...(here?.tracked.keys() ?? [])];
  if (files.length === 0) return undefined;
  if (!words.some((word) => /^(?:-q|--quiet)$/.test(word))) stderr(`Cloning into '${folder}'...\n`);
  const write = (file: string, content: string | undefined, mode?: number): void => {
    const to = normalizePath(file, target);
    const above = normalizePath('..', to);
    if (content === undefined) return;
    if (!fs.isFolder(above)) fs.makeFolder(above);
    fs.write(to, content);
    if (mode !== undefined) fs.change(to, { mode });
  };
  for (const [file, content] of here?.plainFiles ?? []) write(`.git/${file}`, content);
  for (const file of files) {
    const from = normalizePath(file, here!.folder);
    write(file, fs.read(from), fs.stat(from)?.mode);
  }
  return 0;
}

/** Imitates `git rev-parse`: resolves names to commits, and prints the repository's location. */
function revParse({ stdout, stderr }: Process, repository: Repository, words: readonly string[]): number {
  const short = words.find((word) => word.startsWith('--short'));
  const length = short === undefined ? 64 : Number(short.split('=')[1] ?? 7);
  for (const word of words) {
    if (word === '--show-toplevel') stdout(`${repository.folder}\n`);
    else if (word === '--git-dir' || word === '--absolute-git-dir') stdout(`${repository.gitFolder}\n`);
    else if (word === '--is-inside-work-tree') stdout('true\n');
    else if (!word.startsWith('-')) {
      const commit = repository.commitOf(word);
      if (commit === undefined) {
        stderr(
          `fatal: ambiguous argument '${word}': unknown revision or path not in the working tree.\n` +
            "Use '--' to separate paths from revisions, like this:\n'git <command> [<revision>...] -- [<file>...]'\n",
        );
        return 128;
      }
      const isName = words.includes('--abbrev-ref');
      stdout(`${isName ? (word === 'HEAD' ? (repository.branch ?? word) : word) : commit.slice(0, length)}\n`);
    }
  }
  return 0;
}

/** Imitates `git diff --quiet` and `--name-only`, comparing against the index, or against HEAD if that is given. */
function diff(process: Process, repository: Repository, words: readonly string[]): number | undefined {
  const isQuiet = words.includes('--quiet');
  if (!isQuiet && !words.includes('--name-only')) return undefined;
  const operands = operandsOf(words);
  const isCached = words.some((word) => /^--(?:cached|staged)$/.test(word));
  const paths = operands.filter((word) => word !== 'HEAD').map((word) => normalizePath(word, process.cwd));
  const isStaged = (isCached || operands.includes('HEAD')) && repository.isStaged;
  if (paths.some((path) => !process.fs.exists(path)) || (isStaged && (paths.length > 0 || !isQuiet))) return undefined;
  const changed = (isCached ? [] : repository.changed).filter((path) => {
    const own = normalizePath(path, repository.folder);
    return paths.length === 0 || paths.some((one) => `${own}/`.startsWith(`${one}/`));
  });
  if (!isQuiet) process.stdout(changed.map((path) => `${path}\n`).join(''));
  return isQuiet && (isStaged || changed.length > 0) ? 1 : 0;
}

/**
 * Imitates `git log -1` and `git show -s` for formats that need only the hash. All other commit data is in packed
 * objects, which aren't read.
 */
function logged(repository: Repository, words: readonly string[]): string | undefined {
  const isOne = /(?:^| )(?:-1|-n ?1|--max-count=1|-s|--no-patch)(?: |$)/.test(words.join(' '));
  const [, kind, format = '%'] = /--(?:format|pretty)=(t?format:)?(.*)/.exec(words.join('\n')) ?? [];
  const commit = repository.commitOf(operandsOf(words.filter((_, at) => words[at - 1] !== '-n'))[0] ?? 'HEAD');
  if (!isOne || commit === undefined || /%(?!h)/i.test(format)) return undefined;
  return `${format.replaceAll('%H', commit).replaceAll('%h', commit.slice(0, 7))}${kind === 'format:' ? '' : '\n'}`;
}

/** Runs a git subcommand using only the repository's plain files. Returns undefined if those aren't enough. */
function asked(process: Process, repository: Repository, verb: string, words: readonly string[]): number | undefined {
  const { stdout, stderr } = process;
  const operands = operandsOf(words);
  const tell = (text: string | undefined): number => {
    if (text !== undefined) stdout(`${text}\n`);
    return text === undefined ? 1 : 0;
  };
  const isClean = () => !repository.isStaged && repository.changed.length === 0;
  switch (verb) {
    case 'rev-parse':
      return revParse(process, repository, words);
    case 'branch':
      if (repository.branch && words.every((word) => word === '--no-color' || word === '--list'))
        return tell(
          [...repository.references('refs/heads').keys()]
            .sort()
            .map((name) => `${name === repository.branch ? '*' : ' '} ${name}`)
            .join('\n'),
        );
      return words.includes('--show-current') ? tell(repository.branch ?? '') : undefined;
    case 'symbolic-ref':
      return tell(repository.branch);
    case 'config':
      return operands.length === 1 ? tell(repository.setting(operands[0]!)) : undefined;
    case 'remote':
      return operands[0] === 'get-url' ? tell(repository.setting(`remote.${operands[1]}.url`)) : undefined;
    case 'ls-files':
      return words.length === 0 ? tell([...repository.tracked.keys()].join('\n')) : undefined;
    case 'diff':
    case 'diff-index':
      return diff(process, repository, words);
    case 'log':
    case 'show': {
      const text = logged(repository, words);
      if (text !== undefined) stdout(text);
      return text === undefined ? undefined : 0;
    }
    case 'describe': {
      const tags = repository.references('refs/tags');
      const commit = repository.commitOf('HEAD') ?? '';
      const [tag] = [...tags].find(([, one]) => one === commit) ?? [];
      const end = words.includes('--dirty') && !isClean() ? '-dirty' : '';
      // `git describe` is simulated only for a tagged commit or a repository without tags. The distance to the last tag
      // is in packed objects, which aren't read.
      if (tag !== undefined || tags.size > 0) return tag === undefined ? undefined : tell(`${tag}${end}`);
      if (words.includes('--always')) return tell(`${commit.slice(0, 7)}${end}`);
      stderr('fatal: No names found, cannot describe anything.\n');
      return 128;
    }
    // The repository is assumed to be up to date, so nothing is fetched.
    case 'fetch':
      return 0;
    case 'pull':
      stdout('Already up to date.\n');
      return 0;
    // Subcommands that would change files, such as `reset`, succeed only if there is nothing to change.
    case 'reset': {
      const commit = repository.commitOf(operands[0] ?? 'HEAD');
      if (!words.includes('--hard') || !commit || commit !== repository.commitOf('HEAD') || !isClean())
        return undefined;
      return words.includes('-q') || words.includes('--quiet') ? 0 : tell(`HEAD is now at ${commit.slice(0, 7)}`);
    }
    case 'stash':
      return words.length === 0 && isClean() ? tell('No local changes to save') : undefined;
    case 'submodule':
      return process.fs.exists(`${repository.folder}/.gitmodules`) ? undefined : 0;
    case 'checkout':
    case 'switch':
      // Checking out a tag on the current commit changes no files.
      if (
        operands.length === 1 &&
        repository.references('refs/tags').get(operands[0]!.replace(/^(?:refs\/)?tags\//, '')) ===
          (repository.commitOf('HEAD') ?? '')
      )
        return 0;
      if (
        words.includes('-B') &&
        operands[0] === repository.branch &&
        repository.commitOf(operands[1] ?? 'HEAD') === repository.commitOf('HEAD')
      ) {
        stderr(`Reset branch '${operands[0]}'\n`);
        return 0;
      }
      if (operands.length !== 1 || operands[0] !== repository.branch) return undefined;
      stderr(`Already on '${operands[0]}'\n`);
      return 0;
  }
  return undefined;
}

/**
 * Imitates `git` for deployment scripts: it answers queries from a repository's plain files, and clones the local
 * repository.
 */
export const git: Program = (process) => {
  const { argv, cwd, fs, stdout, stderr } = process;
  const begin = argv.findIndex((word, index) => index > 0 && !word.startsWith('-') && !valued.test(argv[index - 1]!));
  const [verb = '', ...words] = begin < 0 ? [] : argv.slice(begin);
  if (argv[1] === '--version' || verb === 'version') {
    stdout('git version 2.47.3\n');
    return 0;
  }
  // Setting a config value succeeds but has no effect.
  if (verb === 'config' && operandsOf(words).length === 2) return 0;
  const place = normalizePath(optionValue(argv.slice(0, begin), '-C') ?? '.', cwd);
  const repository = Repository.around(fs, place);
  if (!repository && verb === 'config') return 1;
  if (!repository && !['', 'clone', 'init', 'ls-remote'].includes(verb)) {
    stderr('fatal: not a git repository (or any of the parent directories): .git\n');
    return 128;
  }
  const status = verb === 'clone' ? clone(process, words) : repository && asked(process, repository, verb, words);
  if (status !== undefined) return status;
  const isLogin = (process.outside as ShellOutside | undefined)?.loginFrom !== undefined;
  const where = isLogin ? `in your project, then copy the folder to ${process.hostname} with scp -r` : `in ${cwd}`;
  const advice =
    verb === 'clone'
      ? `run "git ${[verb, ...words].join(' ')}" in a terminal of your own, ${where}`
      : 'use a terminal of your own';
  stderr(`git: this shell doesn't reach the real network and starts no programs: ${advice}\n`);
  return 1;
};
