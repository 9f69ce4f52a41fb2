// Pages that show whole sessions: their prompts, commands and output.

import { upperLine, usualPrompts } from './own-prompts';
import { withQuotedPlaceholders } from './placeholders';
import { roleByName } from './roles';
import type { Step } from './step-machines';
import { lastOfMachine, withFirstNamed, withListedNames, withManagers } from './step-machines';
import { mistakeOf, python, sessionOf } from './typed-lines';

/** A prompt that names no machine: `$ `, `% `, `❯ ` and `➜  folder `. */
const bare =
  /(?:\$>?|[a-z][\w-]*%(?= [a-z./])|[\u276f\u25b6]|>>(?= +(?:cat|curl|docker|echo|ls|sudo) )|%(?= [a-z])|\u279c(?: {2}\S+(?: git:\S+(?: \u2717)?)?)?) +(?=\S)/;
/** A prompt with a login: `me@node1:~$ `, `me@node1 ~ % ` and `[root@node1 ~]# `. */
const named =
  /(?:([\w.-]+@[\w.-]+)(?::[^\s$#]*|:[~/][\w ./-]*[\w](?=[$#] )| [\w~/.-]+) ?[$#%]|(?:\[|(?=\S+ ~\]))([\w.-]+@[\w.-]+)[^\]\n]*\] ?[$#]) */;
/** A prompt with a usual name of a machine alone: `[vm1]$ `, `node2:~# ` and `manager$ `. */
const unowned =
  /[[@]?(?!(?:ba)?sh-)([a-z][a-z-]*\d+|(?:[a-z]+-)*(?:manager|master|worker))\]?(?::[~/][^\s$#]*)?[$#]>? +/;
export const ofShell = new RegExp(`^(?:\\([\\w.-]+\\) )?(?:${bare.source}|${named.source}|${unowned.source})`);
/** Root's bare prompt, which looks like a comment. `# on node1` is a comment on such pages, too. */
const ofRoot = /^ ?# (?=[a-z./])(?!on )/;
/** The beginning of a page in which it is one: a docker command, and later what only Docker prints. */
const withRoot =
  /^# docker .*^(?:(?:CONTAINER |NETWORK )?ID {2}|Swarm initialized|To add a \w+ to this|overall progress|Creating service)/ms;
/** The first line of a table that Docker prints. */
export const tableHead = /^(?:(?:CONTAINER |NETWORK )?ID|NAME|REPOSITORY) {2}/;
const ofPull =
  /Unable to find image |Using default tag: |\S+: Pulling from |[0-9a-f]{12}: [A-Z]|Digest: sha256:|Status: (?:Downloaded|Image is)/;
/** Lines that only Docker prints. */
export const ofOutput = new RegExp(
  `${tableHead.source}|^(?:Swarm initialized|To add a \\w+ to this swarm|This node joined a swarm|overall progress:|\\d+/\\d+: |verify: |(?:Creating|Removing) (?:config|network|secret|service) |(?=.*\\d)(?:[0-9a-z]{25}|[0-9a-f]{64})\\s*$|${ofPull.source})`,
);
/** Lines that aren't commands: markup, JSON, sentences and columns. */
const ofOthers = /^(?:<|[[{]$|[A-Z][a-z]+:? [a-z]|\s*\w[^\s#]* {3,}[^\s#\\-])/;
/** Commands for the author's own computer. */
const ofMachines = /^(?:docker-machine|multipass|vagrant) /;
/** The prompts of Windows, as `PS C:\lab> `. A bare `> ` is one where a page begins with it and a docker command. */
export const ofWindows = /^(?:PS [^>\n]*|[A-Z]:\\[^>\n]*)> */gm;
const ofAngle = /(?<!\\\r?\n)^> /gm;
/** A prompt that has no blank behind it. */
export const unspaced = /^[ \t]*(?:\[?[a-z][\w-]*\]?[$#]|\$)(?=(?:sudo )?docker )/gm;
/** Comments in front of a page's first prompt. */
const remarks = new RegExp(`^(?:#(?! docker ).*[\\r\\n]+)+(?=\\$ |${named.source})`);
/** Comments in front of root's bare prompt. */
const rootRemarks = /^(?:#(?! docker ).*[\r\n]+)+(?=# docker )/;
/** The first line of Play with Docker's prompt, which has two. */
export const abovePlayground = /^\[([\w.-]+)\] \(local\) (\w+)@.*/;
const ofPlayground = new RegExp(String.raw`${abovePlayground.source}\s+\$ `, 'gm');
/** The prompts of containers without a name in them. */
export const ofContainer = /^(?:[/~]\S* #|(?:ba)?sh-[\d.]+[$#]) +(?=\S)/;
export const ofClient = /^(?:mysql>|MariaDB \[\S*\]>|\w+=[#>]|[\w.]+:\d+>) +(?=\S)/;

/** A command that a page has without its prompt. Docker's own output has none but `docker swarm join`. */
export const unprompted =
  /^ {0,2}(?:sudo )?docker (?:build|compose|config|container|context|cp|events|exec|images?|info|inspect|kill|login|logs|network|node|ps|pull|push|restart|rmi?|run|secret|service|stack|start|stats|stop|swarm (?!join )\S+|system|tag|volume)(?: |$)/;
/** Other commands without a prompt, which no output begins as. */
const ofTool =
  /^(?:sudo )?(?:(?:cd|curl|docker-compose|docker-machine|mkdir|multipass|systemctl|vagrant|watch|wget) +(?!version |[\d.]+ \()[^\s:]|(?:dig|drill|nslookup|ping) [\w@-]|service \S+ \w*st(?:art|op)|(?<=sudo )[a-z]|cat .*<<|echo .*[>|]|(?:eval |(?:export )?\w+=)"?\$\()/;
/** More commands, which may follow one without a prompt at once. */
export const ofRun =
  /^(?:\w+=|\.\/|exit$|(?:apt|apt-get|cat|chmod|cp|echo|export|for|git|ls|mv|ping|rm|sed|sleep|ssh|sudo|touch|vim?|nano|watch|wget|while|yum)(?: \S|$))/;
/** Commands whose output may have such lines. */
const showsFile = /^(?:sudo )?(?:cat|grep|head|history|less|more|nano|tail|vim?)\b|\.sh\b/;

/** Whether a command goes on in the next line. */
export const goesOn = (command: readonly string[]): boolean =>
  /\\\s*(?:#.*)?$/.test(command.findLast((line) => !/^\s*#/.test(line)) ?? '') ||
  mistakeOf(command.map(withQuotedPlaceholders))?.incomplete === true;

/** Whether a new name in a prompt is a container's. One that takes docker commands is a machine's, unless it has an engine within. */
function isContainer(host: string, last: Step | undefined, lines: readonly string[]): boolean {
  const isEntered = sessionOf(last?.command.join('\n') ?? '')?.kind === 'container';
  if (isEntered && lines.some((line) => /dind|docker\.sock/.test(line))) return true;
  const hasDocker = lines.some(
    (line) => ofShell.exec(line)?.[0].includes(host) && /[$#%] *(?:sudo )?docker /.test(line),
  );
  return !hasDocker && (isEntered || /^[0-9a-f]{12}$/.test(host));
}

/** Gives a line of a page a usual prompt. That of a container is the author's own where the page begins with it. */
export const withUsualPrompt = (lines: readonly string[]) =>
  usualPrompts(
    lines,
    (line) =>
      ofShell.test(line) ||
      ofClient.test(line) ||
      line.startsWith('> ') ||
      (ofContainer.test(line) && !ofContainer.test(lines[0]!)),
  );

/** Whether a line without a prompt is a command, and not the output of the step before it. `isBare`: that step has no prompt either. */
export function isCommand(line: string, { command: [first = ''], shown, prompt }: Step, isBare: boolean): boolean {
  if (showsFile.test(first) && !first.includes('<<')) return false;
  if (unprompted.test(line) || (prompt === 'machine' && ofTool.test(line))) return true;
  // Two commands print one `docker swarm join` each.
  const printsJoin =
    /\bswarm (?:init|join-token)\b|^echo /.test(first) && !shown.some((one) => one.includes('swarm join '));
  const isAnnounced = /:\s*$/.test(shown.findLast((one) => one.trim() !== '') ?? '');
  if (/^(?:sudo )?docker swarm join /.test(line)) return !printsJoin && !isAnnounced;
  if (isBare && ofRun.test(line) && shown.every((one) => /^\s*(?:#|$)/.test(one))) return true;
  if (!unprompted.test(line.trimStart().replace(/^(?:cat|echo|printf) .*\| */, ''))) return false;
  // Docker's help, and a sentence that ends with a colon, have indented commands.
  return !/\[[A-Z]/.test(line) && !isAnnounced;
}

/** A page without the blanks in front of its prompts. The lines behind a prompt lose as many. */
function withoutIndents(page: string): string {
  let indent = '';
  return page.replace(/^([ \t\u00a0\u3000]*)(.*)/gm, (line, blanks: string, rest: string) => {
    const command = rest.replace(ofShell, '').replace(ofContainer, '');
    if ((command !== rest && /^[\w./]/.test(command)) || /^\S[^'"]{0,60}[$>] +(?:sudo )?docker /.test(rest))
      indent = blanks;
    return line.startsWith(indent) ? line.slice(indent.length) : line;
  });
}

/** The lines of a page, with usual prompts. */
function linesOf(page: string): readonly string[] {
  // `$docker` may be a variable.
  let spaced = page;
  if (!/\bdocker=/.test(page)) {
    spaced = page.replace(unspaced, '$& ');
    if (/^\$(?:sudo )?docker /m.test(page)) spaced = spaced.replace(/^\$(?=[a-z.])/gm, '$$ ');
  }
  const own = withoutIndents(spaced)
    .trimStart()
    .replace(upperLine, '')
    .replace(ofPlayground, '$2@$1:~$$ ')
    .replace(ofWindows, '$$ ')
    .split('\n');
  const plain = own.map(withUsualPrompt(own)).join('\n');
  const hasPrompts = plain.split('\n').some((line) => ofShell.test(line));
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
      (unprompted.test(line.replace(/^# (?:.*\| *)?/, '')) || /^# cat [\w./-]+\s*$/.test(line));
    const isShown = line.startsWith('# docker ') && tableHead.test(all[at + 1] ?? '');
    // The page's first command is for the machine of root's first prompt.
    if (isTyped && at === 0) return line.replace(ofRoot, () => root[0]);
    return isRoot || isTyped || isShown ? line.replace(ofRoot, '$$ ') : line;
  });
}

/** The steps of lines that begin with a prompt. */
function prompted(lines: readonly string[]): readonly Step[] {
  const steps: Step[] = [];
  /** The latest step without a prompt. */
  let bareStep: Step | undefined;
  const prompts = new Map<string, Step['prompt']>();
  let hasRoot = false;
  for (const line of lines) {
    const last = steps.at(-1);
    // Other programs print these marks, too.
    const typed = /^(?:>>>|\.\.\.)(?: |$)(.*)/.exec(line)?.[1];
    if (typed !== undefined && (last!.isPython || python.test(last!.command.join().trim().split(' ').at(-1)!))) {
      steps.push({ prompt: 'client', login: '', host: '', command: [typed], shown: [], isPython: true });
      continue;
    }
    const found: RegExpExecArray | null =
      ofShell.exec(line) ?? ofContainer.exec(line) ?? ofClient.exec(line) ?? (hasRoot ? ofRoot.exec(line) : null);
    if (!found) {
      if (last!.shown.length === 0 && goesOn(last!.command)) last!.command.push(line.replace(/^ *> /, ''));
      else if (isCommand(line, last!, last === bareStep)) {
        bareStep = { ...lastOfMachine(steps, line), prompt: 'machine', command: [line.trimStart()], shown: [] };
        steps.push(bareStep);
      } else last!.shown.push(line);
      continue;
    }
    const login = found.slice(1).join('');
    const host = login.replace(/^.*@/, '');
    if (!prompts.has(host)) prompts.set(host, host && isContainer(host, last, lines) ? 'container' : 'machine');
    const prompt = ofShell.test(line) ? prompts.get(host)! : ofClient.test(line) ? 'client' : 'container';
    const folder = /(?:^|:)(\/[\w./-]+) ?[$#]/.exec(found[0])?.[1];
    steps.push({ prompt, login, host, folder, command: [line.slice(found[0].length)], shown: [] });
    // The `sh` of a container or namespace has root's bare prompt.
    const kind: string = sessionOf(line.slice(found[0].length))?.kind ?? '';
    hasRoot = ofRoot.test(line) || (/^(?:container|namespace)$/.test(kind) && /\bsh\s*$/.test(line));
  }
  return steps.filter(({ command, isPython }, at) => at === 0 || isPython || !/^(?:\^C)*$/.test(command[0]!));
}

/** Steps for the lines in front of a page's first prompt. They are for its machine, unless they log in to it, or it joins their swarm. */
function plainSteps(lines: readonly string[], later: readonly Step[]): readonly Step[] {
  const last = lines.findLastIndex((line) => line.trim() !== '');
  const opens = sessionOf(lines[last]!) !== undefined;
  const hasDocker = lines.some((line) => unprompted.test(line));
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

/** The steps of a page that begins with a prompt, or shows output behind one; none for other pages. */
export function stepsOf(page: string): readonly Step[] {
  const lines = /^\ufeff?#!/.test(page) ? [] : linesOf(page);
  const first = lines.findIndex((line) => ofShell.test(line));
  if (first < 0) return [];
  const [before, steps] = [lines.slice(0, first), prompted(lines.slice(first))];
  if (first === 0) return withListedNames(withManagers(withFirstNamed(steps)));
  const showsOutput = steps.some(({ shown }) => shown.some((line) => ofOutput.test(line) || ofOthers.test(line)));
  return showsOutput && !mistakeOf(before)?.incomplete ? withListedNames([...plainSteps(before, steps), ...steps]) : [];
}
