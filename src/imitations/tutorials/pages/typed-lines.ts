import { singleQuoted } from '../../../formats/words';
import type { Files } from '../../../simulation/unix/files';
import { parseShell, ShellSyntaxError } from '../../../simulation/unix/shell/syntax';
import { sshRemoteCommand } from '../../shell-tools/login';
import { feedFollowingLines, replaceEditorCommand } from './edited-lines';
import { substitutions, withQuotedPlaceholders } from './placeholders';
import { endsFirstTerminal, inFirstTerminal, keepsTerminal, stopFirstTerminal } from './second-terminal';

/** The environment variable that passes a command the lines that a reader would type into it. */
export const typedVariable = 'SWARMSCOPE_TYPED';

/** Ctrl-P Ctrl-Q, the keys that detach from a container and leave it running. */
export const detachKeys = '\x10\x11';

/** The character that separates a tutorial's line from the command that is typed instead of it. */
export const insteadMark = '\x1f';

const exit = /^(?:exit|logout);?$/;
/** Matches commands that shut down or reboot the machine, which ends a login. */
const powerOff = /^(?:sudo +)?(?:halt|init [06]|poweroff|reboot|shutdown (?:-\w+ )*now)$/;
export const clientQuitCommand = /^(?:exit(?:\(\))?|quit(?:\(\))?|\\q);?$/i;
const shell = /^(?:\/usr)?(?:\/bin\/)?(?:ba|a|da|z)?sh$/;
export const databaseClientName = /^(?:mariadb|mongo|mongosh|mysql|psql|(?:redis|valkey|keydb)-cli)$/;
/** Matches the Python interpreter's name, or that of its image. */
export const pythonName = /^python[\d.]*(?::[\w.-]+)?$/;
/** Matches a database client started through a container's shell, as in `sh -c 'exec mysql -p'`. */
const wrappedClient = / \S*sh -c (['"])(?:exec )?((?:mariadb|mongo|mongosh|mysql|psql|redis-cli)\b.*)\1$/;
/** Matches commands that may ask for confirmation. */
const asking = /^(?:sudo +)?(?:apt|apt-get|dnf|docker|docker-compose|docker-machine|gluster|ufw|vagrant|yum) [^|;&<]*$/;
/** Matches commands that ask for confirmation before removing something. A tutorial always means yes. */
const removing =
  /^(?:sudo +)?(?:docker \w+ prune|docker network (?:rm|remove)|docker-machine rm|vagrant destroy|gluster vol\w* (?:create|delete|stop))(?!.* (?:-[a-z]*[fy]|--force)\b)(?: [^|;&<]*)?$/;
/** Matches lines that are database statements and not shell commands. */
export const databaseStatement =
  /^(?:\\\w|(?:db|rs)\.|(?:alter|create|delete|desc|drop|get|grant|incr|insert|keys|select|show|update|use)\w* |set [^-+])/i;
/** Matches images whose default command is a shell. */
const system = /^(?:alpine|amazonlinux|busybox|centos|debian|fedora|nicolaka\/netshoot|ubuntu)(?::[\w.-]+)?$/;

/** The kinds of interactive sessions. Each can be nested inside those listed before it. */
const kinds = ['login', 'root', 'namespace', 'container', 'client'] as const;

/** A command that opens an interactive prompt. */
interface Session {
  readonly kind: (typeof kinds)[number];
  /** The name of the container that stops when the session ends. */
  readonly name?: string | undefined;
  /** Returns the command rewritten to receive `lines`, which are already quoted, as its typed input. */
  with(lines: string): string;
}

const isInside = (kind: Session['kind'] | undefined): boolean => kind === 'container' || kind === 'client';

/** Joins continuation lines and removes the trailing comment. */
const bare = (line: string): string =>
  line
    .replace(/\\\n/g, '')
    .replace(/(?:^|\s)#[^'"]*$/, '')
    .trim();

const withoutRemark = (line: string): string => line.replace(/\s#[^'"]*$/, '');

/**
 * Returns the command with the answer to its question as input. Vagrant asks once per machine, so it gets `-f` instead.
 */
const answered = (line: string, answer: string): string =>
  `${withoutRemark(line)} ${/^\s*vagrant destroy/.test(line) && /^y/i.test(answer) ? '-f' : `<<< ${answer}`}`;

export function sessionOf(line: string): Session | undefined {
  const text = withoutRemark(line);
  const plain = bare(withQuotedPlaceholders(line))
    .replace(/'<[^'>]*>'/g, 'word')
    .replace(wrappedClient, ' $2')
    .replace(substitutions, 'word');
  if (/[|;&<>]/.test(plain)) return undefined;
  if (/^(?:sudo (?:-i|-s|bash)|(?:sudo )?su(?: -)?(?: root)?)$/.test(plain))
    return { kind: 'root', with: (lines) => `sudo bash -c ${lines}` };
  const user = /^(?:sudo )?su(?: -| -l)? ([a-z][\w-]*)$/.exec(plain)?.[1];
  if (user) return { kind: 'root', with: (lines) => `sudo -u ${user} bash -c ${lines}` };
  const [name, ...words] = plain
    .replace(/^(?:sudo +)?(?:docker .*\/run\/docker\/netns.* (?=nsenter ))?/, '')
    .split(/\s+/);
  const last = words.at(-1) ?? '';
  const isLogin =
    name === 'ssh'
      ? sshRemoteCommand(words)?.length === 0 && !words.some((word) => /^-[a-zA-Z]*[NTf]$/.test(word))
      : name === 'docker-machine' && words[0] === 'ssh' && words.length <= 2;
  // `ssh -t NODE docker exec -it ...` opens the container's prompt.
  const [, login, command] = /^(\s*ssh -t+ [^\s'"]+) +(docker [^'"]*)$/.exec(text) ?? [];
  const inner = command === undefined ? undefined : sessionOf(command);
  if (inner) return { ...inner, with: (lines) => `${login} ${inner.with(singleQuoted(lines))}` };
  if (isLogin) return { kind: 'login', with: (lines) => `${text}${words.at(-1) === 'ssh' ? ' default' : ''} ${lines}` };
  if (name === 'vagrant' && words[0] === 'ssh' && words.length <= 2)
    return { kind: 'login', with: (lines) => `${text} -c ${lines}` };
  if (name === 'multipass' && words[0] === 'shell' && words.length === 2)
    return { kind: 'login', with: (lines) => `${text.replace('shell', 'exec')} -- bash -c ${lines}` };
  if (
    name === 'nsenter' &&
    words.every((word, at) => /^-/.test(word) || /^--?t/.test(words[at - 1] ?? '') || shell.test(word))
  )
    return { kind: 'namespace', with: (lines) => `${text}${shell.test(last) ? '' : ' sh'} -c ${lines}` };
  const options = ` ${words.join(' ')} `;
  const typedInto = (lines: string) => text.replace(/^\s*(?:sudo +)?/, (sudo) => `${sudo}${typedVariable}=${lines} `);
  if (
    databaseClientName.test(name!) &&
    !/ (?:-[A-Za-z]*[cef] |-[lV] |--(?:command|eval|execute|file|help|version))/.test(options)
  )
    return { kind: 'client', with: typedInto };
  if (!/^docker(?:-compose)?$/.test(name!)) return undefined;
  const hasTerminal = /^(?:docker-compose|docker compose) /.test(`${name}${options}`)
    ? !/ -T /.test(options)
    : / -q?(?:it|ti)q? /.test(options) || (/ (?:-i|--interactive) /.test(options) && / (?:-t|--tty) /.test(options));
  const isAttach = /^ (?:container )?(?:attach|start (?:-ai|-ia|-i|-a -i)) \S+ $/.test(options);
  if (!isAttach && (!/ (?:exec|run) /.test(options) || !hasTerminal)) return undefined;
  // A `-d` after a database client names the database and doesn't mean detach.
  const clientAt = words.findLastIndex((word) => databaseClientName.test(word));
  const isDetached = words.slice(0, clientAt < 0 ? undefined : clientAt).some((word) => /^(?:-d|--detach)$/.test(word));
  if (isDetached || / (?:-l?c|-e \W|--eval) /.test(options)) return undefined;
  const program =
    /--entrypoint[ =]["']?([^\s"']+)["']? (?:.* )?[^-]\S* $/.exec(options)?.[1] ??
    words.findLast((word) => !/^(?:-l|--login)$/.test(word))!.replace(/^(["'])(.*)\1$/, '$2');
  const isPython = pythonName.test(last) && !/ (?:add|install|p?grep|which) /.test(options);
  const kind =
    isAttach || shell.test(program) || system.test(last)
      ? 'container'
      : (isPython || words.some((word) => databaseClientName.test(word))) && 'client';
  if (!kind) return undefined;
  return {
    kind,
    name: isAttach ? last : /^ (?:container )?run (?:.* )?--name[ =](\S+)/.exec(options)?.[1],
    with: typedInto,
  };
}

/**
 * Returns true if later lines need a container to keep running: the first line that names it doesn't remove, start or
 * create it.
 */
function isNeeded(name: string, lines: readonly string[]): boolean {
  const next = lines.map((line) => bare(line).split(/[\s=]+/)).find((words) => words.includes(name));
  return (
    next !== undefined && next[next.indexOf(name) - 1] !== '--name' && !next.some((word) => /^(?:rm|start)$/.test(word))
  );
}

/** Returns the shell's syntax error for these lines, or undefined if they parse. */
export function shellSyntaxErrorIn(lines: readonly string[]): ShellSyntaxError | undefined {
  try {
    parseShell(lines.join('\n'));
    return undefined;
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return error;
  }
}

/** The maximum length of a multi-line command, in lines. A syntax error that lasts longer counts as real. */
const longestCommand = 200;

/**
 * Matches lines that start or end a block. They can't be run alone, or the block's body would run without its
 * condition.
 */
const ofBlock =
  /(?:^|[;&|(])\s*(?:case|do|done|elif|else|esac|fi|for|function|if|select|then|until|while)\b|(?:[{}([]|&&|\|)\s*$|\(\)|;;/;

/**
 * Returns true if a line is a syntax error by itself, such as a sentence of prose or the end of a block that never
 * started.
 */
const failsAlone = (line: string): boolean =>
  ((/[()<>|;&]/.test(line) && !ofBlock.test(line)) || /^[^()]*\}[\s,;]*$/.test(line)) &&
  shellSyntaxErrorIn([line])?.incomplete === false;

/**
 * Returns how many lines belong to a session, and whether the last one exits it. If the tutorial omits `exit`, the
 * session ends before the first command meant for the reader's own machine. `isInner` is true if a later `exit` may
 * belong to an outer session, and `hasEngines` if containers may run docker commands. `isOwn` returns true for a
 * command that this container runs even without an `exit`.
 */
function extentOf(
  { kind }: Session,
  lines: readonly string[],
  isInner: boolean,
  hasEngines = false,
  isOwn?: (line: string) => boolean,
): readonly [count: number, isLeft: boolean] {
  const outer = isInside(kind)
    ? /^(?:sudo +)?(?:docker|multipass|ssh|vagrant)\b|(?:[|(]|&&) *(?:sudo +)?docker [a-z]/
    : /^(?:docker-machine|multipass|vagrant) (?!ls$|list$|ip )/;
  let first: number | undefined;
  // Returns the length of a session that has no `exit`. A database client only gets the lines up to its last statement,
  // as it may have exited without showing a prompt.
  const unleft = (end: number) => {
    const own = lines.slice(0, end).map(bare);
    if (kind !== 'client') return [end, false] as const;
    const begins = databaseStatement.test(own.find((line) => line !== '') ?? '');
    return [
      begins ? own.findLastIndex((line) => databaseStatement.test(line) || line.endsWith(';')) + 1 : 0,
      false,
    ] as const;
  };
  for (let at = 0; at < lines.length; at++) {
    const line = bare(lines[at]!);
    if ((kind === 'client' ? clientQuitCommand : exit).test(line)) {
      // Two exits in a row leave a client inside the container, and then the container's shell.
      const isTwice = kind === 'container' && !isInner && exit.test(bare(lines[at + 1] ?? ''));
      return [at + (isTwice ? 2 : 1), true];
    }
    if (kind === 'login' && powerOff.test(line)) return [at + 1, false];
    const inner = sessionOf(lines[at]!);
    // A database client started in a container's shell belongs to that session.
    const isOwnClient = kind === 'container' && databaseClientName.test(line.split(' ')[0]!);
    if (
      (inner && !isOwnClient && (isInside(kind) || kinds.indexOf(inner.kind) <= kinds.indexOf(kind))) ||
      (outer.test(line) && (isInner || kind !== 'container' || !hasEngines))
    )
      return unleft(first ?? at);
    // Remember where the session ends if no `exit` follows. With a later `exit`, this docker command was meant for the
    // container's own engine.
    if (outer.test(line) && !isOwn?.(line)) first ??= at;
    if (inner) at += extentOf(inner, lines.slice(at + 1), true)[0];
  }
  return unleft(first ?? lines.length);
}

/**
 * If a command enters a container started from `dind`, returns a test for whether a docker command is meant for the
 * inner engine.
 */
function ofInnerEngine(command: string, lines: readonly string[]): ((line: string) => boolean) | undefined {
  const names = lines.flatMap((line) => (line.includes('dind') && /--name[ =](\S+)/.exec(line)?.[1]) || []);
  // Strip the program name, because a container may also be named `docker`.
  const operands = (line: string) => line.replace(/(?:^|(?<=[|;&(]))\s*(?:sudo +)?docker /g, ' ').split(/\s+/);
  const namesOne = (line: string) => line.includes('dind') || operands(line).some((word) => names.includes(word));
  if (!namesOne(command)) return undefined;
  return (line) => /^docker (?:node|service|swarm) /.test(line) || (line.startsWith('docker ') && !namesOne(line));
}

/** Matches a line that only shows the author's Ctrl-C. The shell presses that key itself. */
export const ctrlC = /^\s*\^C\s*$/;

/** Matches a multi-line docker command, including comments after its backslashes or between its lines. */
const remarked = /^[ \t]*(?:sudo +)?docker\b.*\\(?:[ \t]+#.*|[ \t]*)\n(?:.*\\(?:[ \t]+#.*|[ \t]*)\n|[ \t]*#.*\n)*/gm;

/** Removes the comments and trailing spaces that would end a tutorial's multi-line docker commands too early. */
export const withJoinedLines = (page: string): string =>
  page.replace(remarked, (lines) => lines.replace(/\\[ \t]+(?:#.*)?$|^[ \t]*#.*$/gm, '\\'));

/** Turns on alias expansion, which a reader's interactive shell has and a script doesn't. */
const withAliases = (page: string): string =>
  page.includes('alias ') ? page.replace(/^\ufeff?/, 'shopt -s expand_aliases; ') : page;

interface Reading {
  /** True if a person is at the terminal. Interactive sessions without an `exit` are then left to that person. */
  readonly hasPerson: boolean;
  /** True if the tutorial's containers may run docker commands. */
  readonly hasEngines: boolean;
}

/** Returns true if a tutorial, or a Compose file next to it, gives containers access to a Docker engine. */
export const givesEngines = (page: string, fs: Files, folder: string): boolean =>
  /dind|docker\.sock/.test(page) ||
  fs.list(folder).some((name) => /compose.*\.ya?ml$/.test(name) && fs.read(`${folder}/${name}`)?.includes('dind'));

/** Matches the dots that stand for the omitted part of a `swarm join`. */
const leftOut = /(?<= swarm join\b.*) \.{3,}(?= )/;

/**
 * Matches root's bare `#` prompt before a read-only command. A line that continues with several plain words is a
 * comment instead.
 */
const ofRootInside =
  /^# (?=(?:cat|curl|dig|drill|env|hostname|ifconfig|ip|ls|netstat|nslookup|ping|ps)(?: [\w ./:@=+-]*)?$)(?!\w+ [a-z]+ [a-z])/;

/** Returns the lines to type at a container's prompt. An editor there is only replaced if its `:wq` is shown. */
function inContainer(given: readonly string[], hasEngines: boolean): string {
  // `#` only counts as a prompt if it starts the first line and the session has no other commands.
  const isSilent = given[0]?.startsWith('#') && given.every((line) => bare(line) === '' || exit.test(line));
  const lines = isSilent ? given.map((line) => line.replace(ofRootInside, '')) : given;
  const result: string[] = [];
  for (let at = 0; at < lines.length; at++) {
    const [edited, count = 0] = replaceEditorCommand(lines, at) ?? [];
    const isSaved = edited !== undefined && /^\s*:/.test(lines[at + count]!);
    const isOfDocker = hasEngines && /^\s*docker /.test(lines[at]!);
    result.push(
      isSaved
        ? lines[at] + insteadMark + edited
        : isOfDocker
          ? withQuotedPlaceholders(lines[at]!).replace(leftOut, '')
          : lines[at]!,
    );
    if (isSaved) at += count;
  }
  return result.join('\n');
}

/**
 * Rewrites a tutorial so that each command that opens a prompt receives the following lines as input, up to `exit`. For
 * the lines inside a login, `after` holds the tutorial's lines that follow the login.
 */
export function withTypedLines(page: string, reading: Reading, after?: readonly string[]): string {
  const { hasPerson, hasEngines } = reading;
  const [isInner, later = []] = [after !== undefined, after];
  const lines = withJoinedLines(page)
    // Authors on Windows may type `docker.exe`.
    .replace(/^([ \t]*docker(?:-\w+)?)\.exe /gm, '$1 ')
    .split(/(?<!\\)\n/);
  // Lines with extglob patterns can't be parsed without the earlier line that enables them.
  const hasPatterns = page.includes('extglob');
  const result: string[] = [];
  let whole = 0;
  let read = 0;
  let isBroken = false;
  /** True while inside a here-document. Only a delimiter that follows a `<<` in the tutorial can end it. */
  let isInDocument = false;
  const documentEnds = new Set(page.replace(/["'\\]/g, '').match(/(?<=<<-?[ \t]{0,9})[^\s;&|<>()]+/g));
  /**
   * Returns true if the next line starts a new command. Gives up soon after a syntax error, since the shell stops there
   * anyway.
   */
  const isAtCommand = (): boolean => {
    if (isBroken || isInDocument) return false;
    const mistake = shellSyntaxErrorIn(result.slice(Math.max(whole, read)));
    isInDocument = mistake?.message === 'unterminated here-document';
    if (!hasPatterns && !mistake) read = result.length;
    isBroken = !hasPatterns && mistake?.incomplete === false && result.length - Math.max(whole, read) > longestCommand;
    return !mistake;
  };
  /** The indexes of the lines before which the first terminal's command is stopped. */
  const closing = new Set<number>();
  let hasSecondTerminal = false;
  for (let at = 0; at < lines.length; at++) {
    const last = lines[at - 1]?.split('\n').at(-1) ?? '';
    if (documentEnds.has(/[^\s;&|<>()]+/.exec(last)?.[0] ?? '')) isInDocument = false;
    // Parse up to the end of a finished block now, so that later checks can start after it.
    if (!hasPatterns && /^(?:\}|done|esac|fi)\s*$/.test(last) && result.length - read > 50) isAtCommand();
    if (hasSecondTerminal && endsFirstTerminal(bare(lines[at]!)) && isAtCommand()) {
      closing.add(result.length);
      hasSecondTerminal = false;
    }
    const edited = replaceEditorCommand(lines, at) ?? (hasPerson ? undefined : feedFollowingLines(lines, at));
    if (edited && isAtCommand()) {
      whole = result.push(edited[0]);
      at += edited[1];
      continue;
    }
    const filled = withQuotedPlaceholders(lines[at]!);
    if (filled !== lines[at] && isAtCommand()) lines[at] = filled;
    const session = sessionOf(lines[at]!);
    const answer = bare(lines[at + 1] ?? '');
    if (!session && /^(?:y|yes|n|no)$/i.test(answer) && asking.test(bare(lines[at]!)) && isAtCommand()) {
      result.push(answered(lines[at]!, answer));
      // A tutorial may repeat the same answer for each machine.
      for (; bare(lines[at + 1] ?? '') === answer; at++) result.push('');
      continue;
    }
    if (!hasPerson && removing.test(bare(lines[at]!).replace(substitutions, 'word')) && isAtCommand()) {
      result.push(answered(lines[at]!, 'y'));
      continue;
    }
    if (!hasPerson && /^(?:sudo +)?docker swarm unlock$/.test(bare(lines[at]!)) && isAtCommand()) {
      // Type the unlock key that the reader would have kept, and drop the author's key if the tutorial shows it.
      result.push(`${bare(lines[at]!)} <<< SWMKEY-...`);
      if (answer.startsWith('SWMKEY-')) result.push(lines[++at]!.replace(/.*/, ''));
      continue;
    }
    const commandAt = (offset: number) => (at + offset < lines.length ? bare(lines[at + offset]!) : undefined);
    if (!hasPerson && !session && keepsTerminal(bare(lines[at]!), commandAt) && isAtCommand()) {
      result.push(inFirstTerminal(withoutRemark(lines[at]!)));
      hasSecondTerminal = true;
      continue;
    }
    const [count, isLeft] = session
      ? extentOf(session, lines.slice(at + 1), isInner, hasEngines, ofInnerEngine(lines[at]!, lines))
      : [0, false];
    const typed = lines.slice(at + 1, at + 1 + count);
    const stays =
      !isLeft && session?.name !== undefined && isNeeded(session.name, [...lines.slice(at + 1 + count), ...later]);
    // Exit a container's prompt at once if the tutorial types nothing into it.
    const isMeant = isLeft || (!hasPerson && (isInside(session?.kind) || typed.some((line) => bare(line) !== '')));
    if (!session || !isMeant || !isAtCommand()) {
      // Drop an `exit` whose session has already ended, because it would end the whole tutorial.
      const isStray = !isInner && whole > 0 && exit.test(lines[at]!.trimEnd());
      const line = (isStray || ctrlC.test(lines[at]!)) && isAtCommand() ? '' : lines[at]!;
      // Use `eval` so that the tutorial continues after a syntax error, as a terminal would.
      result.push(!hasPatterns && failsAlone(line) && isAtCommand() ? `eval ${singleQuoted(line)}` : line);
      continue;
    }
    const text = !isInside(session.kind)
      ? withTypedLines(typed.join('\n').replace(/^\s*logout\s*$/m, 'exit'), reading, [
          ...lines.slice(at + 1 + count),
          ...later,
        ])
      : inContainer(typed, hasEngines);
    // Keep the newlines so that later lines keep their line numbers.
    whole = result.push(session.with(singleQuoted(`${count > 0 ? '\n' : ''}${text}${stays ? detachKeys : ''}`)));
    at += count;
  }
  return withAliases(result.map((line, at) => (closing.has(at) ? stopFirstTerminal : '') + line).join('\n'));
}
