// The commands that a reader types for a page with prompts and output.

import { singleQuoted } from '../../../formats/words';
import { editedBy, openedBy, savedBy } from './edited-lines';
import { ofOneMachine } from './machine-remarks';
import { missingJoins, onLeaver } from './page-joins';
import { goesOn, ofClient, ofOutput, ofShell, stepsOf, tableHead, withUsualPrompt } from './page-steps';
import type { Step } from './step-machines';
import { mistakeOf, quit, sessionOf } from './typed-lines';

/** The answer that a page shows behind a question. */
const answer = /\[y\/n\] (y|n)$/im;

/** Files that pages show with `cat` in place of writing them. */
const source =
  /^(?:cat|more) +((?:\w[\w.-]*\/|\.\/)*(?:Dockerfile|\.env|[\w.-]+\.(?:cfg|cnf|conf|html|js|json|php|py|sh|sql|toml|txt|ya?ml)))\s*(?:#.*)?$/;

/** A variable of the shell that is set once it has written a page's file. */
const markOf = (file: string): string => `_shown_${file.replace(/\W/g, '_')}`;

const textOf = ({ shown }: Step): string => shown.join('\n').replace(/^```.*/ms, '');

/** The file that a step opens in an editor, where the page shows no text there. */
const silentlyEdited = (step: Step): string | undefined =>
  textOf(step).trim() === '' ? openedBy(step.command.join('\n')) : undefined;

/** The text that `cat` shows of a file right behind such a step. */
function shownAfter(step: Step, later: readonly Step[]): string | undefined {
  const file = silentlyEdited(step);
  const next = file && later.find(({ command }) => !/^(?:sudo )?(?:chmod|ll|ls)\b/.test(command[0]!));
  if (!next || step.prompt !== 'machine' || next.prompt !== 'machine' || next.host !== step.host) return undefined;
  const read = /^(?:sudo +)?(?:cat|more) +(\S+)\s*(?:#.*)?$/.exec(next.command.join('\n'))?.[1];
  const isSame = read?.replace(/^\.\//, '') === file.replace(/^\.\//, '');
  return isSame && /^(?!cat: )\s*\S/.test(textOf(next)) ? textOf(next) : undefined;
}

/** A step's command, with its answer, or with the file that the page shows behind an editor, or with `cat` before any other command names it. */
function commandOf(step: Step, before: readonly Step[], later: readonly Step[]): string {
  const command = step.command.join('\n');
  if (step.isPlain) return withoutStrayPrompts(command);
  const saved = shownAfter(step, later);
  if (saved) return savedBy(command, saved) ?? command;
  const text = textOf(step);
  if (step.prompt !== 'machine' || text.trim() === '') return command;
  const said = /^(?:sudo )?docker [^|;&<]*$/.test(command) && answer.exec(text)?.[1];
  if (said) return `${command}\n${said}`;
  const edited = editedBy([command, ...text.split('\n'), ':wq'], 0);
  if (edited) return edited[0];
  const file = source.exec(command)?.[1];
  if (!file) return command;
  const shown = singleQuoted(text.trimEnd());
  const mentions = before.filter(
    (one) => !silentlyEdited(one) && one.command.join('\n').includes(file.replace(/^.*\//, '')),
  );
  // The author has changed a file that the page showed before.
  if (mentions[0] && source.test(mentions[0].command.join('\n')))
    return `[ -n "$${markOf(file)}" ] && echo ${shown} > ${file}; ${command}`;
  if (mentions.length > 0) return command;
  const note = `echo ${singleQuoted(`# ${file} is missing: the shell writes what the page shows of it`)} >&2`;
  return `[ -e ${file} ] || { ${note}; mkdir -p "$(dirname ${file})"; echo ${shown} > ${file}; ${markOf(file)}=1; }; ${command}`;
}

const shownJoin =
  /^To add a \w+ to this swarm, run the following command:[\s\\]+docker swarm join[\s\\]+--token (\S+)[\s\\]+\S+/gm;

/** Whether a line below the head of a table has its columns. */
const isRow = (line = ''): boolean => /\S {2,}\S.* {2,}\S/.test(line) && !/\bdocker |^#/.test(line);

/** A page without stray prompts and Docker's usual output. Its other lines may be commands, so they stay. */
function withoutStrayPrompts(page: string): string {
  const isRepeated = (token: string) => page.split(token).length > 2;
  // The output of `docker swarm init` has a command, which the page types again where it is meant.
  const lines = page
    .replace(shownJoin, (whole, token: string) => (isRepeated(token) ? whole.replace(/.+/g, '') : whole))
    .split('\n');
  /** The lines before this one are whole commands. */
  let begin = 0;
  const usual = withUsualPrompt(lines);
  const isScript = /^\ufeff?#!/.test(page);
  for (let at = 0; at < lines.length; at++) {
    const typed = usual(lines[at]!.trimStart()).replace(ofShell, '');
    const command = (isScript ? typed : typed.replace(ofClient, '')).replace(
      /^\/ # +|^> (?=(?:sudo )?docker(?!.* swarm join )[ -])/,
      '',
    );
    const isList = !isScript && /^\[\s*$/.test(lines[at]!);
    const isOutput = isList || ofOutput.test(command) || /^> \S+ [^#]/.test(command);
    if ((command === lines[at]!.trimStart() && !isOutput) || lines[at - 1]?.endsWith('\\')) continue;
    if (mistakeOf(lines.slice(begin, at))?.incomplete) continue;
    [lines[at], begin] = [isOutput ? '' : command, at];
    // The answer of `docker inspect` is indented up to its last bracket.
    while (isList && /^(?:\s|\]\s*$)/.test(lines[at + 1] ?? '')) lines[++at] = '';
    while (tableHead.test(command) && isRow(lines[at + 1])) lines[++at] = '';
    while (lines[at + 1]?.startsWith('> ') && goesOn(lines.slice(begin, at + 1))) {
      at++;
      lines[at] = lines[at]!.slice(2);
    }
  }
  return lines.join('\n');
}

/**
 * The commands of a page that shows sessions. Its other lines are the author's output, unless a command goes on there.
 * The first prompt is that of the shell's own machine. The reader logs in, enters and leaves as the prompts show.
 */
export function withoutPrompts(page: string): string {
  const steps = stepsOf(page);
  if (steps.length === 0) return withoutStrayPrompts(page);
  const own = steps.find(({ prompt }) => prompt === 'machine')?.host ?? '';
  const hosts = new Set(steps.map(({ host }) => host));
  const joins = missingJoins(steps);
  const lines: string[] = [];
  let here = own;
  /** The prompts that the reader has opened on this machine. */
  let open: string[] = [];
  let session: ReturnType<typeof sessionOf>;
  let isNamed = false;
  /** The `docker exec` that gives the latest prompt of a container again, and its machine. */
  let entered: { readonly command: string; readonly host: string } | undefined;
  const leave = (...kinds: readonly string[]): void => {
    for (; kinds.includes(open.at(-1)!); open.pop()) lines.push('exit');
  };
  for (const [at, step] of steps.entries()) {
    const { prompt, login, host, folder } = step;
    const toFolder = folder ? [`cd ${folder}`] : [];
    // The author has left Python with Ctrl-D.
    if (steps[at - 1]?.isPython && !step.isPython && open.at(-1) === 'client') {
      lines.push('exit()');
      open.pop();
    }
    if (prompt === 'client' && open.at(-1) !== 'client') open.push('client');
    else if (prompt === 'container') {
      leave('client');
      if (!open.includes('container') && host) {
        lines.push(`docker exec -it ${host} sh`, ...toFolder);
        open.push('container');
      } else if (
        !open.includes('container') &&
        entered &&
        session?.kind !== 'namespace' &&
        !open.includes('namespace')
      ) {
        // The author has kept that prompt in a second terminal.
        if (entered.host !== here) lines.push(entered.host === own ? 'exit' : `ssh ${entered.host}`);
        lines.push(entered.command, ...toFolder);
        [here, open] = [entered.host, ['container']];
      }
    } else if (prompt === 'machine' && host === '' && (own !== '' || here === '' || session)) {
      if (!isNamed && steps[at - 1]?.prompt === 'container') leave('client', 'container');
      // A bare prompt says nothing about its machine, unless it is the one that the page began with.
      open = open.filter((kind) => kind === 'root');
    } else if (prompt === 'machine' && session?.kind === 'login') {
      const target = /[^\s@]*$/.exec(lines.at(-1)!.trimEnd())![0];
      // The page knows the machine by its name from here on.
      if (host !== here && /^ssh .*\b\d+(?:\.\d+){3}\b/.test(lines.at(-1)!)) lines[lines.length - 1] = `ssh ${login}`;
      // The author has logged in to several machines, each in its own terminal.
      else if (hosts.has(target) && target !== host) lines.push(host === own ? 'exit' : `ssh ${login}`);
      [here, open] = [host, []];
    } else if (prompt === 'machine' && host === here) {
      // A container that later lines name goes on running.
      if (isNamed) open = open.filter((kind) => kind === 'root');
      leave('client', 'container', 'namespace');
    } else if (prompt === 'machine') {
      if (host === own) leave('client', 'container', 'namespace', 'root');
      lines.push(host === own ? 'exit' : `ssh ${login}`);
      [here, open] = [host, []];
    }
    const command = commandOf(step, steps.slice(0, at), steps.slice(at + 1));
    if (at === joins?.at) lines.push(...joins.commands);
    // A remark says which machine a bare prompt is of, up to an empty line.
    const above = steps[at - 1]?.shown.at(-1) ?? '-';
    if (prompt === 'machine' && host === '' && /^\s*(?:#|$)/.test(above) && ofOneMachine.test(command))
      lines.push(above);
    lines.push(joins && host === '' ? onLeaver(command, steps.slice(at)) : command);
    session = step.isPlain ? undefined : sessionOf(command);
    if (session?.kind === 'container') {
      const again = / exec /.test(command) ? command : session.name && `docker exec -it ${session.name} sh`;
      entered = again ? { command: again, host: here } : undefined;
    }
    if (prompt === 'machine') isNamed = session?.name !== undefined;
    // A client may have ended without a prompt. A namespace keeps its machine's prompt, unless its shell is `sh`.
    if (session?.kind === 'namespace') open.push(steps[at + 1]?.prompt === 'container' ? 'namespace' : 'root');
    else if (session?.kind === 'container' || session?.kind === 'root') open.push(session.kind);
    if ((quit.test(command.trim()) || command.trim() === 'logout') && !open.pop()) here = own;
  }
  return `${lines.join('\n')}\n`;
}
