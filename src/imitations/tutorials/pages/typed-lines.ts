import { singleQuoted } from '../../../formats/words';
import type { Files } from '../../../simulation/unix/files';
import { parseShell, ShellSyntaxError } from '../../../simulation/unix/shell/syntax';
import { afterLogin } from '../../../terminal/tools/login';
import { editedBy, readBy } from './edited-lines';
import { substitutions, withQuotedPlaceholders } from './placeholders';
import { afterLooking, endsLooking, inFirstTerminal, keepsTerminal } from './second-terminal';

/** The variable that brings a command the lines which a reader types into it. */
export const typedVariable = 'SWARMSCOPE_TYPED';

/** Ctrl-P and Ctrl-Q, which leave a container running. */
export const detachKeys = '\x10\x11';

/** Stands between a page's line and the command that is typed in its place. */
export const insteadMark = '\x1f';

const exit = /^(?:exit|logout);?$/;
/** Commands that end a login with its machine. */
const powerOff = /^(?:sudo +)?(?:halt|init [06]|poweroff|reboot|shutdown (?:-\w+ )*now)$/;
export const quit = /^(?:exit(?:\(\))?|quit(?:\(\))?|\\q);?$/i;
const shell = /^(?:\/usr)?(?:\/bin\/)?(?:ba|a|da|z)?sh$/;
export const client = /^(?:mariadb|mongo|mongosh|mysql|psql|(?:redis|valkey|keydb)-cli)$/;
/** Python without a program, or its image. */
export const python = /^python[\d.]*(?::[\w.-]+)?$/;
/** A client that a container's shell starts, as in `sh -c 'exec mysql -p'`. */
const wrappedClient = / \S*sh -c (['"])(?:exec )?((?:mariadb|mongo|mongosh|mysql|psql|redis-cli)\b.*)\1$/;
/** Commands that may ask whether to go on. */
const asking = /^(?:sudo +)?(?:apt|apt-get|dnf|docker|docker-compose|docker-machine|gluster|ufw|vagrant|yum) [^|;&<]*$/;
/** Commands that ask before they remove something, which is what a page means. */
const removing =
  /^(?:sudo +)?(?:docker \w+ prune|docker network (?:rm|remove)|docker-machine rm|vagrant destroy|gluster vol\w* (?:create|delete|stop))(?!.* (?:-[a-z]*[fy]|--force)\b)(?: [^|;&<]*)?$/;
/** Lines that a database understands, and a shell doesn't. */
export const statement =
  /^(?:\\\w|(?:db|rs)\.|(?:alter|create|delete|desc|drop|get|grant|incr|insert|keys|select|show|update|use)\w* |set [^-+])/i;
/** Images whose own command is a shell. */
const system = /^(?:alpine|amazonlinux|busybox|centos|debian|fedora|nicolaka\/netshoot|ubuntu)(?::[\w.-]+)?$/;

/** Kinds of sessions. Each may be within those before it. */
const kinds = ['login', 'root', 'namespace', 'container', 'client'] as const;

/** A command that gives a reader a prompt. */
interface Session {
  readonly kind: (typeof kinds)[number];
  /** The container that ends with it. */
  readonly name?: string | undefined;
  /** The command with the lines that are typed there, which are quoted. */
  with(lines: string): string;
}

const isInside = (kind: Session['kind'] | undefined): boolean => kind === 'container' || kind === 'client';

/** A line without its comment, in one piece. */
const bare = (line: string): string =>
  line
    .replace(/\\\n/g, '')
    .replace(/(?:^|\s)#[^'"]*$/, '')
    .trim();

const withoutRemark = (line: string): string => line.replace(/\s#[^'"]*$/, '');

/** A command with the answer to its question. Vagrant asks for each machine. */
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
      ? afterLogin(words)?.length === 0 && !words.some((word) => /^-[a-zA-Z]*[NTf]$/.test(word))
      : name === 'docker-machine' && words[0] === 'ssh' && words.length <= 2;
  // `ssh -t NODE docker exec -it …` gives the container's prompt.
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
  if (client.test(name!) && !/ (?:-[A-Za-z]*[cef] |-[lV] |--(?:command|eval|execute|file|help|version))/.test(options))
    return { kind: 'client', with: typedInto };
  if (!/^docker(?:-compose)?$/.test(name!)) return undefined;
  const hasTerminal = /^(?:docker-compose|docker compose) /.test(`${name}${options}`)
    ? !/ -T /.test(options)
    : / -q?(?:it|ti)q? /.test(options) || (/ (?:-i|--interactive) /.test(options) && / (?:-t|--tty) /.test(options));
  const isAttach = /^ (?:container )?(?:attach|start (?:-ai|-ia|-i|-a -i)) \S+ $/.test(options);
  if (!isAttach && (!/ (?:exec|run) /.test(options) || !hasTerminal)) return undefined;
  // A client's own `-d` names its database.
  const clientAt = words.findLastIndex((word) => client.test(word));
  const isDetached = words.slice(0, clientAt < 0 ? undefined : clientAt).some((word) => /^(?:-d|--detach)$/.test(word));
  if (isDetached || / (?:-l?c|-e \W|--eval) /.test(options)) return undefined;
  const program =
    /--entrypoint[ =]["']?([^\s"']+)["']? (?:.* )?[^-]\S* $/.exec(options)?.[1] ??
    words.findLast((word) => !/^(?:-l|--login)$/.test(word))!.replace(/^(["'])(.*)\1$/, '$2');
  const isPython = python.test(last) && !/ (?:add|install|p?grep|which) /.test(options);
  const kind =
    isAttach || shell.test(program) || system.test(last)
      ? 'container'
      : (isPython || words.some((word) => client.test(word))) && 'client';
  if (!kind) return undefined;
  return {
    kind,
    name: isAttach ? last : /^ (?:container )?run (?:.* )?--name[ =](\S+)/.exec(options)?.[1],
    with: typedInto,
  };
}

/** Whether later lines count on a container's running: the first one that names it neither removes, starts nor makes it. */
function isNeeded(name: string, lines: readonly string[]): boolean {
  const next = lines.map((line) => bare(line).split(/[\s=]+/)).find((words) => words.includes(name));
  return (
    next !== undefined && next[next.indexOf(name) - 1] !== '--name' && !next.some((word) => /^(?:rm|start)$/.test(word))
  );
}

/** The reason why the shell can't read a text; undefined if it can. */
export function mistakeOf(lines: readonly string[]): ShellSyntaxError | undefined {
  try {
    parseShell(lines.join('\n'));
    return undefined;
  } catch (error) {
    if (!(error instanceof ShellSyntaxError)) throw error;
    return error;
  }
}

/** Lines within which a command is whole, where its beginning alone looks like a mistake. */
const longestCommand = 200;

/** Lines that begin or end a block. The others in it mustn't run without their condition. */
const ofBlock =
  /(?:^|[;&|(])\s*(?:case|do|done|elif|else|esac|fi|for|function|if|select|then|until|while)\b|(?:[{}([]|&&|\|)\s*$|\(\)|;;/;

/** Whether a line is a mistake of its own, such as a sentence of the page, or the end of a block that never began. */
const failsAlone = (line: string): boolean =>
  ((/[()<>|;&]/.test(line) && !ofBlock.test(line)) || /^[^()]*\}[\s,;]*$/.test(line)) &&
  mistakeOf([line])?.incomplete === false;

/**
 * How many of the lines belong to a session, and whether the last of them leaves it. A page may leave `exit` out: then the session ends
 * before a command that is meant for the reader's own machine. `isInner`: a later `exit` may belong to a session around it.
 * `hasEngines`: the page's containers may take docker commands. `isOwn`: whether this one takes a command, also without an `exit`.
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
  // A client gets its statements alone. Its command may have ended without a prompt.
  const unleft = (end: number) => {
    const own = lines.slice(0, end).map(bare);
    if (kind !== 'client') return [end, false] as const;
    const begins = statement.test(own.find((line) => line !== '') ?? '');
    return [begins ? own.findLastIndex((line) => statement.test(line) || line.endsWith(';')) + 1 : 0, false] as const;
  };
  for (let at = 0; at < lines.length; at++) {
    const line = bare(lines[at]!);
    if ((kind === 'client' ? quit : exit).test(line)) {
      // The reader leaves a client in the container, and then its shell.
      const isTwice = kind === 'container' && !isInner && exit.test(bare(lines[at + 1] ?? ''));
      return [at + (isTwice ? 2 : 1), true];
    }
    if (kind === 'login' && powerOff.test(line)) return [at + 1, false];
    const inner = sessionOf(lines[at]!);
    // A container's shell opens clients of its own.
    const isOwnClient = kind === 'container' && client.test(line.split(' ')[0]!);
    if (
      (inner && !isOwnClient && (isInside(kind) || kinds.indexOf(inner.kind) <= kinds.indexOf(kind))) ||
      (outer.test(line) && (isInner || kind !== 'container' || !hasEngines))
    )
      return unleft(first ?? at);
    // A container with an engine within takes docker commands, too. An `exit` behind them shows that.
    if (outer.test(line) && !isOwn?.(line)) first ??= at;
    if (inner) at += extentOf(inner, lines.slice(at + 1), true)[0];
  }
  return unleft(first ?? lines.length);
}

/** Where a command enters a container that the page has started from `dind`: whether a docker command is for the engine within. */
function ofInnerEngine(command: string, lines: readonly string[]): ((line: string) => boolean) | undefined {
  const names = lines.flatMap((line) => (line.includes('dind') && /--name[ =](\S+)/.exec(line)?.[1]) || []);
  // A container may be called `docker`, as the program is.
  const operands = (line: string) => line.replace(/(?:^|(?<=[|;&(]))\s*(?:sudo +)?docker /g, ' ').split(/\s+/);
  const namesOne = (line: string) => line.includes('dind') || operands(line).some((word) => names.includes(word));
  if (!namesOne(command)) return undefined;
  return (line) => /^docker (?:node|service|swarm) /.test(line) || (line.startsWith('docker ') && !namesOne(line));
}

/** A line that shows only the author's Ctrl-C. The shell presses that key itself. */
export const ctrlC = /^\s*\^C\s*$/;

/** A docker command of several lines, where remarks stand behind its backslashes or between its lines. */
const remarked = /^[ \t]*(?:sudo +)?docker\b.*\\(?:[ \t]+#.*|[ \t]*)\n(?:.*\\(?:[ \t]+#.*|[ \t]*)\n|[ \t]*#.*\n)*/gm;

/** A page without the remarks and blanks that would end its docker commands too early. */
export const withJoinedLines = (page: string): string =>
  page.replace(remarked, (lines) => lines.replace(/\\[ \t]+(?:#.*)?$|^[ \t]*#.*$/gm, '\\'));

/** A reader's shell expands aliases, which a script's doesn't. */
const withAliases = (page: string): string =>
  page.includes('alias ') ? page.replace(/^\ufeff?/, 'shopt -s expand_aliases; ') : page;

interface Reading {
  /** A person at the terminal gets the prompts that no `exit` follows. */
  readonly hasPerson: boolean;
  /** The page's containers may take docker commands. */
  readonly hasEngines: boolean;
}

/** Whether a page, or a Compose file beside it, gives containers an engine. */
export const givesEngines = (page: string, fs: Files, folder: string): boolean =>
  /dind|docker\.sock/.test(page) ||
  fs.list(folder).some((name) => /compose.*\.ya?ml$/.test(name) && fs.read(`${folder}/${name}`)?.includes('dind'));

/** Dots for the part of a join that a page leaves out. */
const leftOut = /(?<= swarm join\b.*) \.{3,}(?= )/;

/** Root's bare prompt before a command that only looks at something. A comment goes on with several plain words. */
const ofRootInside =
  /^# (?=(?:cat|curl|dig|drill|env|hostname|ifconfig|ip|ls|netstat|nslookup|ping|ps)(?: [\w ./:@=+-]*)?$)(?!\w+ [a-z]+ [a-z])/;

/** The lines that a reader types at a container's prompt. An editor there needs its `:wq`. */
function inContainer(given: readonly string[], hasEngines: boolean): string {
  // Such prompts come at once, and in place of other lines.
  const isSilent = given[0]?.startsWith('#') && given.every((line) => bare(line) === '' || exit.test(line));
  const lines = isSilent ? given.map((line) => line.replace(ofRootInside, '')) : given;
  const result: string[] = [];
  for (let at = 0; at < lines.length; at++) {
    const [edited, count = 0] = editedBy(lines, at) ?? [];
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
 * The commands of a page, in which each command that gives a prompt gets the lines behind it, up to `exit`.
 * `after`: the page's lines behind the login that these are typed into.
 */
export function withTypedLines(page: string, reading: Reading, after?: readonly string[]): string {
  const { hasPerson, hasEngines } = reading;
  const [isInner, later = []] = [after !== undefined, after];
  const lines = withJoinedLines(page)
    // Authors on Windows may type the programs' whole names.
    .replace(/^([ \t]*docker(?:-\w+)?)\.exe /gm, '$1 ')
    .split(/(?<!\\)\n/);
  // A line with such patterns can't be read without the line that allows them.
  const hasPatterns = page.includes('extglob');
  const result: string[] = [];
  let whole = 0;
  let read = 0;
  let isBroken = false;
  /** The next line is in a here-document. Only a line that stands behind a `<<` of the page ends that. */
  let isInDocument = false;
  const documentEnds = new Set(page.replace(/["'\\]/g, '').match(/(?<=<<-?[ \t]{0,9})[^\s;&|<>()]+/g));
  /** Whether the next line begins a command. The shell ends at a mistake, so little behind one is read. */
  const isAtCommand = (): boolean => {
    if (isBroken || isInDocument) return false;
    const mistake = mistakeOf(result.slice(Math.max(whole, read)));
    isInDocument = mistake?.message === 'unterminated here-document';
    if (!hasPatterns && !mistake) read = result.length;
    isBroken = !hasPatterns && mistake?.incomplete === false && result.length - Math.max(whole, read) > longestCommand;
    return !mistake;
  };
  /** The lines before which the reader ends the command in the first terminal. */
  const closing = new Set<number>();
  let hasSecondTerminal = false;
  for (let at = 0; at < lines.length; at++) {
    const last = lines[at - 1]?.split('\n').at(-1) ?? '';
    if (documentEnds.has(/[^\s;&|<>()]+/.exec(last)?.[0] ?? '')) isInDocument = false;
    // Later questions begin behind a block that has ended.
    if (!hasPatterns && /^(?:\}|done|esac|fi)\s*$/.test(last) && result.length - read > 50) isAtCommand();
    if (hasSecondTerminal && endsLooking(bare(lines[at]!)) && isAtCommand()) {
      closing.add(result.length);
      hasSecondTerminal = false;
    }
    const edited = editedBy(lines, at) ?? (hasPerson ? undefined : readBy(lines, at));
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
      // A page may answer the same question for each machine.
      for (; bare(lines[at + 1] ?? '') === answer; at++) result.push('');
      continue;
    }
    if (!hasPerson && removing.test(bare(lines[at]!).replace(substitutions, 'word')) && isAtCommand()) {
      result.push(answered(lines[at]!, 'y'));
      continue;
    }
    if (!hasPerson && /^(?:sudo +)?docker swarm unlock$/.test(bare(lines[at]!)) && isAtCommand()) {
      // The reader has kept the key, and a page may show its author's.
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
    // A container's prompt is left at once where the page types nothing.
    const isMeant = isLeft || (!hasPerson && (isInside(session?.kind) || typed.some((line) => bare(line) !== '')));
    if (!session || !isMeant || !isAtCommand()) {
      // A page has left a prompt that ended earlier here. Its reader goes on.
      const isStray = !isInner && whole > 0 && exit.test(lines[at]!.trimEnd());
      const line = (isStray || ctrlC.test(lines[at]!)) && isAtCommand() ? '' : lines[at]!;
      // A terminal goes on behind a line that it can't read.
      result.push(!hasPatterns && failsAlone(line) && isAtCommand() ? `eval ${singleQuoted(line)}` : line);
      continue;
    }
    const text = !isInside(session.kind)
      ? withTypedLines(typed.join('\n').replace(/^\s*logout\s*$/m, 'exit'), reading, [
          ...lines.slice(at + 1 + count),
          ...later,
        ])
      : inContainer(typed, hasEngines);
    // All lines keep their numbers.
    whole = result.push(session.with(singleQuoted(`${count > 0 ? '\n' : ''}${text}${stays ? detachKeys : ''}`)));
    at += count;
  }
  return withAliases(result.map((line, at) => (closing.has(at) ? afterLooking : '') + line).join('\n'));
}
