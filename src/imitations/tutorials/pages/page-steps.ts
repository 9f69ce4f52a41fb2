// Parses tutorials that show whole terminal sessions into prompts, commands and output.

import { upperLine, usualPrompts } from './own-prompts';
import { withQuotedPlaceholders } from './placeholders';
import { roleByName } from './roles';
import type { Step } from './step-machines';
import { lastOfMachine, withFirstNamed, withListedNames, withManagers } from './step-machines';
import { pythonName, sessionOf, shellSyntaxErrorIn } from './typed-lines';

/** Matches a prompt without a hostname: `$ `, `% `, `❯ ` or `➜ folder `. */
const bare =
  /(?:\$>?|[a-z][\w-]*%(?= [a-z./])|[\u276f\u25b6]|>>(?= +(?:cat|curl|docker|echo|ls|sudo) )|%(?= [a-z])|\u279c(?: {2}\S+(?: git:\S+(?: \u2717)?)?)?) +(?=\S)/;
/** Matches a prompt with a user and a hostname: `me@node1:~$ `, `me@node1 ~ % ` or `[root@node1 ~]# `. */
const named =
  /(?:([\w.-]+@[\w.-]+)(?::[^\s$#]*|:[~/][\w ./-]*[\w](?=[$#] )| [\w~/.-]+) ?[$#%]|(?:\[|(?=\S+ ~\]))([\w.-]+@[\w.-]+)[^\]\n]*\] ?[$#]) */;
/** Matches a prompt with only a typical hostname: `[vm1]$ `, `node2:~# ` or `manager$ `. */
const unowned =
  /[[@]?(?!(?:ba)?sh-)([a-z][a-z-]*\d+|(?:[a-z]+-)*(?:manager|master|worker))\]?(?::[~/][^\s$#]*)?[$#]>? +/;
export const shellPromptPattern = new RegExp(
  `^(?:\\([\\w.-]+\\) )?(?:${bare.source}|${named.source}|${unowned.source})`,
);
/** Matches root's bare `#` prompt, which looks like a comment. `# on node1` is still treated as a comment. */
const ofRoot = /^ ?# (?=[a-z./])(?!on )/;
/**
 * Matches a tutorial in which `#` is root's prompt: `# docker ...`, followed later by output that only Docker prints.
 */
const withRoot =
  /^# docker .*^(?:(?:CONTAINER |NETWORK )?ID {2}|Swarm initialized|To add a \w+ to this|overall progress|Creating service)/ms;
/** Matches the header of a table that Docker prints. */
export const tableHead = /^(?:(?:CONTAINER |NETWORK )?ID|NAME|REPOSITORY) {2}/;
const ofPull =
  /Unable to find image |Using default tag: |\S+: Pulling from |[0-9a-f]{12}: [A-Z]|Digest: sha256:|Status: (?:Downloaded|Image is)/;
/** Matches lines that only Docker prints. */
export const dockerOutputLine = new RegExp(
  `${tableHead.source}|^(?:Swarm initialized|To add a \\w+ to this swarm|This node joined a swarm|overall progress:|\\d+/\\d+: |verify: |(?:Creating|Removing) (?:config|network|secret|service) |(?=.*\\d)(?:[0-9a-z]{25}|[0-9a-f]{64})\\s*$|${ofPull.source})`,
);
/** Matches lines that aren't commands: markup, JSON, sentences and table rows. */
const ofOthers = /^(?:<|[[{]$|[A-Z][a-z]+:? [a-z]|\s*\w[^\s#]* {3,}[^\s#\\-])/;
/** Matches docker-machine, multipass and vagrant commands, which run on the author's own computer. */
const ofMachines = /^(?:docker-machine|multipass|vagrant) /;
/**
 * Matches Windows prompts such as `PS C:\lab> `. A bare `> ` is only a prompt if the tutorial starts with it and a
 * docker command.
 */
export const windowsPrompt = /^(?:PS [^>\n]*|[A-Z]:\\[^>\n]*)> */gm;
const ofAngle = /(?<!\\\r?\n)^> /gm;
/** Matches a prompt with no space between it and a docker command. */
export const unspacedPrompt = /^[ \t]*(?:\[?[a-z][\w-]*\]?[$#]|\$)(?=(?:sudo )?docker )/gm;
/** Matches the comments before a tutorial's first prompt. */
const remarks = new RegExp(`^(?:#(?! docker ).*[\\r\\n]+)+(?=\\$ |${named.source})`);
/** Matches the comments before root's first bare `#` prompt. */
const rootRemarks = /^(?:#(?! docker ).*[\r\n]+)+(?=# docker )/;
/** Matches the first line of Play with Docker's two-line prompt. */
export const abovePlayground = /^\[([\w.-]+)\] \(local\) (\w+)@.*/;
const ofPlayground = new RegExp(String.raw`${abovePlayground.source}\s+\$ `, 'gm');
/** Matches container prompts that have no hostname, such as `/ #`. */
export const containerPromptPattern = /^(?:[/~]\S* #|(?:ba)?sh-[\d.]+[$#]) +(?=\S)/;
export const databasePrompt = /^(?:mysql>|MariaDB \[\S*\]>|\w+=[#>]|[\w.]+:\d+>) +(?=\S)/;

/**
 * Matches a docker command without a prompt. `docker swarm join` is excluded, as it is the only command in Docker's own
 * output.
 */
export const bareDockerCommand =
  /^ {0,2}(?:sudo )?docker (?:build|compose|config|container|context|cp|events|exec|images?|info|inspect|kill|login|logs|network|node|ps|pull|push|restart|rmi?|run|secret|service|stack|start|stats|stop|swarm (?!join )\S+|system|tag|volume)(?: |$)/;
/** Matches commands such as `cd` and `curl` that can't be mistaken for output, even without a prompt. */
const ofTool =
  /^(?:sudo )?(?:(?:cd|curl|docker-compose|docker-machine|mkdir|multipass|systemctl|vagrant|watch|wget) +(?!version |[\d.]+ \()[^\s:]|(?:dig|drill|nslookup|ping) [\w@-]|service \S+ \w*st(?:art|op)|(?<=sudo )[a-z]|cat .*<<|echo .*[>|]|(?:eval |(?:export )?\w+=)"?\$\()/;
/**
 * Matches common shell commands. Such a line without a prompt only counts as a command if the previous command had no
 * prompt either.
 */
export const followUpCommand =
  /^(?:\w+=|\.\/|exit$|(?:apt|apt-get|cat|chmod|cp|echo|export|for|git|ls|mv|ping|rm|sed|sleep|ssh|sudo|touch|vim?|nano|watch|wget|while|yum)(?: \S|$))/;
/** Matches commands such as `cat` and `history`, whose output may contain lines that look like commands. */
const showsFile = /^(?:sudo )?(?:cat|grep|head|history|less|more|nano|tail|vim?)\b|\.sh\b/;

/** Returns true if a command continues on the next line. */
export const continuesOnNextLine = (command: readonly string[]): boolean =>
  /\\\s*(?:#.*)?$/.test(command.findLast((line) => !/^\s*#/.test(line)) ?? '') ||
  shellSyntaxErrorIn(command.map(withQuotedPlaceholders))?.incomplete === true;

/**
 * Returns true if a new hostname in a prompt belongs to a container. If docker commands are typed at that prompt, it is
 * a machine's, unless the tutorial uses `dind` or mounts the Docker socket.
 */
function isContainer(host: string, last: Step | undefined, lines: readonly string[]): boolean {
  const isEntered = sessionOf(last?.command.join('\n') ?? '')?.kind === 'container';
  if (isEntered && lines.some((line) => /dind|docker\.sock/.test(line))) return true;
  const hasDocker = lines.some(
    (line) => shellPromptPattern.exec(line)?.[0].includes(host) && /[$#%] *(?:sudo )?docker /.test(line),
  );
  return !hasDocker && (isEntered || /^[0-9a-f]{12}$/.test(host));
}

/**
 * Returns a function that converts a line's custom prompt to a standard one. A prompt such as `/ #` counts as custom,
 * not as a container's, if the tutorial starts with it.
 */
export const withUsualPrompt = (lines: readonly string[]) =>
  usualPrompts(
    lines,
    (line) =>
      shellPromptPattern.test(line) ||
      databasePrompt.test(line) ||
      line.startsWith('> ') ||
      (containerPromptPattern.test(line) && !containerPromptPattern.test(lines[0]!)),
  );

/**
 * Returns true if a line without a prompt is a command, and not output of the previous step. `isBare` is true if that
 * step has no prompt either.
 */
export function isCommand(line: string, { command: [first = ''], shown, prompt }: Step, isBare: boolean): boolean {
  if (showsFile.test(first) && !first.includes('<<')) return false;
  if (bareDockerCommand.test(line) || (prompt === 'machine' && ofTool.test(line))) return true;
  // `swarm init` and `swarm join-token` each print one `docker swarm join` line.
  const printsJoin =
    /\bswarm (?:init|join-token)\b|^echo /.test(first) && !shown.some((one) => one.includes('swarm join '));
  const isAnnounced = /:\s*$/.test(shown.findLast((one) => one.trim() !== '') ?? '');
  if (/^(?:sudo )?docker swarm join /.test(line)) return !printsJoin && !isAnnounced;
  if (isBare && followUpCommand.test(line) && shown.every((one) => /^\s*(?:#|$)/.test(one))) return true;
  if (!bareDockerCommand.test(line.trimStart().replace(/^(?:cat|echo|printf) .*\| */, ''))) return false;
  // An indented command isn't meant to run if it is in Docker's help or follows a sentence that ends with a colon.
  return !/\[[A-Z]/.test(line) && !isAnnounced;
}

/** Removes the indentation before a tutorial's prompts, and the same amount from the lines that follow each prompt. */
function withoutIndents(page: string): string {
  let indent = '';
  return page.replace(/^([ \t\u00a0\u3000]*)(.*)/gm, (line, blanks: string, rest: string) => {
    const command = rest.replace(shellPromptPattern, '').replace(containerPromptPattern, '');
    if ((command !== rest && /^[\w./]/.test(command)) || /^\S[^'"]{0,60}[$>] +(?:sudo )?docker /.test(rest))
      indent = blanks;
    return line.startsWith(indent) ? line.slice(indent.length) : line;
  });
}

/** Splits a tutorial into lines and converts its prompts to standard ones. */
function linesOf(page: string): readonly string[] {
  // Don't read `$docker` as a prompt and a command if the tutorial sets a variable `docker`.
  let spaced = page;
  if (!/\bdocker=/.test(page)) {
    spaced = page.replace(unspacedPrompt, '$& ');
    if (/^\$(?:sudo )?docker /m.test(page)) spaced = spaced.replace(/^\$(?=[a-z.])/gm, '$$ ');
  }
  const own = withoutIndents(spaced)
    .trimStart()
    .replace(upperLine, '')
    .replace(ofPlayground, '$2@$1:~$$ ')
    .replace(windowsPrompt, '$$ ')
    .split('\n');
  const plain = own.map(withUsualPrompt(own)).join('\n');
  const hasPrompts = plain.split('\n').some((line) => shellPromptPattern.test(line));
  const given = (/^> (?:sudo )?docker[ -]/.test(plain) ? plain.replace(ofAngle, '$$ ') : plain).replace(
    hasPrompts ? remarks : rootRemarks,
    '',
  );
  const root = /^\[?root@[^#\n]*# /m.exec(given);
  const isRoot = withRoot.exec(given)?.index === 0 && !/^(?:sudo )?docker /m.test(given);
  return given.split(/\r?\n/).map((line, at, all) => {
    const isTyped =
      root &&
      /^# [ -~]+$/.test(line) &&
      (bareDockerCommand.test(line.replace(/^# (?:.*\| *)?/, '')) || /^# cat [\w./-]+\s*$/.test(line));
    const isShown = line.startsWith('# docker ') && tableHead.test(all[at + 1] ?? '');
    // Run the tutorial's first command on the machine named in root's first full prompt.
    if (isTyped && at === 0) return line.replace(ofRoot, () => root[0]);
    return isRoot || isTyped || isShown ? line.replace(ofRoot, '$$ ') : line;
  });
}

/** Groups lines into steps, each a command with its output. The first line must have a prompt. */
function prompted(lines: readonly string[]): readonly Step[] {
  const steps: Step[] = [];
  /** The latest step that had no prompt. */
  let bareStep: Step | undefined;
  const prompts = new Map<string, Step['prompt']>();
  let hasRoot = false;
  for (const line of lines) {
    const last = steps.at(-1);
    // Other programs also print `>>>` and `...`, so they only count as prompts inside Python.
    const typed = /^(?:>>>|\.\.\.)(?: |$)(.*)/.exec(line)?.[1];
    if (typed !== undefined && (last!.isPython || pythonName.test(last!.command.join().trim().split(' ').at(-1)!))) {
      steps.push({ prompt: 'client', login: '', host: '', command: [typed], shown: [], isPython: true });
      continue;
    }
    const found: RegExpExecArray | null =
      shellPromptPattern.exec(line) ??
      containerPromptPattern.exec(line) ??
      databasePrompt.exec(line) ??
      (hasRoot ? ofRoot.exec(line) : null);
    if (!found) {
      if (last!.shown.length === 0 && continuesOnNextLine(last!.command)) last!.command.push(line.replace(/^ *> /, ''));
      else if (isCommand(line, last!, last === bareStep)) {
        bareStep = { ...lastOfMachine(steps, line), prompt: 'machine', command: [line.trimStart()], shown: [] };
        steps.push(bareStep);
      } else last!.shown.push(line);
      continue;
    }
    const login = found.slice(1).join('');
    const host = login.replace(/^.*@/, '');
    if (!prompts.has(host)) prompts.set(host, host && isContainer(host, last, lines) ? 'container' : 'machine');
    const prompt = shellPromptPattern.test(line)
      ? prompts.get(host)!
      : databasePrompt.test(line)
        ? 'client'
        : 'container';
    const folder = /(?:^|:)(\/[\w./-]+) ?[$#]/.exec(found[0])?.[1];
    steps.push({ prompt, login, host, folder, command: [line.slice(found[0].length)], shown: [] });
    // `sh` in a container or namespace shows root's bare `#` prompt.
    const kind: string = sessionOf(line.slice(found[0].length))?.kind ?? '';
    hasRoot = ofRoot.test(line) || (/^(?:container|namespace)$/.test(kind) && /\bsh\s*$/.test(line));
  }
  return steps.filter(({ command, isPython }, at) => at === 0 || isPython || !/^(?:\^C)*$/.test(command[0]!));
}

/**
 * Returns steps for the lines before a tutorial's first prompt. They run on that prompt's machine, unless they log in
 * to that machine or create the swarm that it joins.
 */
function plainSteps(lines: readonly string[], later: readonly Step[]): readonly Step[] {
  const last = lines.findLastIndex((line) => line.trim() !== '');
  const opens = sessionOf(lines[last]!) !== undefined;
  const hasDocker = lines.some((line) => bareDockerCommand.test(line));
  const workers = later.filter(
    ({ host, command }) => command[0]!.includes('swarm join ') || roleByName(host) === 'worker',
  );
  const isOwn = ({ host, prompt }: Step) =>
    prompt === 'machine' && !(hasDocker && workers.some((one) => one.host === host));
  const { host = '', login = '' } =
    later.find(({ command }) => ofMachines.test(command[0]!)) ?? (opens ? undefined : later.find(isOwn)) ?? {};
  const step = { prompt: 'machine', host, login } as const;
  return [
    { ...step, shown: [], command: opens ? ['', ...lines.slice(0, last)] : [...lines], isPlain: true },
    ...(opens ? [{ ...step, shown: [], command: [lines[last]!] }] : []),
  ];
}

/**
 * Returns the steps of a tutorial that starts with a prompt or shows output after one. Returns none for other texts.
 */
export function stepsOf(page: string): readonly Step[] {
  const lines = /^\ufeff?#!/.test(page) ? [] : linesOf(page);
  const first = lines.findIndex((line) => shellPromptPattern.test(line));
  if (first < 0) return [];
  const [before, steps] = [lines.slice(0, first), prompted(lines.slice(first))];
  if (first === 0) return withListedNames(withManagers(withFirstNamed(steps)));
  const showsOutput = steps.some(({ shown }) =>
    shown.some((line) => dockerOutputLine.test(line) || ofOthers.test(line)),
  );
  return showsOutput && !shellSyntaxErrorIn(before)?.incomplete
    ? withListedNames([...plainSteps(before, steps), ...steps])
    : [];
}
