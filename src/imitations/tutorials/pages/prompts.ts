// Extracts the commands that a reader would type from a tutorial with prompts and output.

import { singleQuoted } from '../../../formats/words';
import { fileOpenedInEditor, replaceEditorCommand, writeShownFileCommand } from './edited-lines';
import { machineLocalCommand } from './machine-remarks';
import { leaveOnDownWorker, missingJoins } from './page-joins';
import {
  continuesOnNextLine,
  databasePrompt,
  dockerOutputLine,
  shellPromptPattern,
  stepsOf,
  tableHead,
  withUsualPrompt,
} from './page-steps';
import type { Step } from './step-machines';
import { clientQuitCommand, sessionOf, shellSyntaxErrorIn } from './typed-lines';

/** Matches the answer that a tutorial shows after a y/n question. */
const answer = /\[y\/n\] (y|n)$/im;

/** Matches a `cat` of a source or config file, which tutorials often show without ever creating it. */
const source =
  /^(?:cat|more) +((?:\w[\w.-]*\/|\.\/)*(?:Dockerfile|\.env|[\w.-]+\.(?:cfg|cnf|conf|html|js|json|php|py|sh|sql|toml|txt|ya?ml)))\s*(?:#.*)?$/;

/** Returns the name of the shell variable that records that the shell created this file from the tutorial's text. */
const markOf = (file: string): string => `_shown_${file.replace(/\W/g, '_')}`;

const textOf = ({ shown }: Step): string => shown.join('\n').replace(/^```.*/ms, '');

/** Returns the file that a step opens in an editor, if the tutorial shows no text for it there. */
const silentlyEdited = (step: Step): string | undefined =>
  textOf(step).trim() === '' ? fileOpenedInEditor(step.command.join('\n')) : undefined;

/** Returns the text that `cat` shows for a file right after a step that edited it without showing any. */
function shownAfter(step: Step, later: readonly Step[]): string | undefined {
  const file = silentlyEdited(step);
  const next = file && later.find(({ command }) => !/^(?:sudo )?(?:chmod|ll|ls)\b/.test(command[0]!));
  if (!next || step.prompt !== 'machine' || next.prompt !== 'machine' || next.host !== step.host) return undefined;
  const read = /^(?:sudo +)?(?:cat|more) +(\S+)\s*(?:#.*)?$/.exec(next.command.join('\n'))?.[1];
  const isSame = read?.replace(/^\.\//, '') === file.replace(/^\.\//, '');
  return isSame && /^(?!cat: )\s*\S/.test(textOf(next)) ? textOf(next) : undefined;
}

/**
 * Returns the command to run for a tutorial's step, with the shown answer to a y/n question. It also writes a file if
 * the tutorial shows its text after an editor command, or with `cat` before any other use.
 */
function commandOf(step: Step, before: readonly Step[], later: readonly Step[]): string {
  const command = step.command.join('\n');
  if (step.isPlain) return withoutStrayPrompts(command);
  const saved = shownAfter(step, later);
  if (saved) return writeShownFileCommand(command, saved) ?? command;
  const text = textOf(step);
  if (step.prompt !== 'machine' || text.trim() === '') return command;
  const said = /^(?:sudo )?docker [^|;&<]*$/.test(command) && answer.exec(text)?.[1];
  if (said) return `${command}\n${said}`;
  const edited = replaceEditorCommand([command, ...text.split('\n'), ':wq'], 0);
  if (edited) return edited[0];
  const file = source.exec(command)?.[1];
  if (!file) return command;
  const shown = singleQuoted(text.trimEnd());
  const mentions = before.filter(
    (one) => !silentlyEdited(one) && one.command.join('\n').includes(file.replace(/^.*\//, '')),
  );
  // A second `cat` of a file shows the author's edits, so write the new text.
  if (mentions[0] && source.test(mentions[0].command.join('\n')))
    return `[ -n "$${markOf(file)}" ] && echo ${shown} > ${file}; ${command}`;
  if (mentions.length > 0) return command;
  const note = `echo ${singleQuoted(`# ${file} is missing: the shell writes what the page shows of it`)} >&2`;
  return `[ -e ${file} ] || { ${note}; mkdir -p "$(dirname ${file})"; echo ${shown} > ${file}; ${markOf(file)}=1; }; ${command}`;
}

const shownJoin =
  /^To add a \w+ to this swarm, run the following command:[\s\\]+docker swarm join[\s\\]+--token (\S+)[\s\\]+\S+/gm;

/** Returns true if a line looks like a table row with several columns. */
const isRow = (line = ''): boolean => /\S {2,}\S.* {2,}\S/.test(line) && !/\bdocker |^#/.test(line);

/** Removes stray prompts and typical Docker output from a tutorial. Other lines may be commands, so they stay. */
function withoutStrayPrompts(page: string): string {
  const isRepeated = (token: string) => page.split(token).length > 2;
  // Drop the join command in the output of `docker swarm init` if the tutorial types it again elsewhere.
  const lines = page
    .replace(shownJoin, (whole, token: string) => (isRepeated(token) ? whole.replace(/.+/g, '') : whole))
    .split('\n');
  /** The index of the line from which to parse when checking for an unfinished multi-line command. */
  let begin = 0;
  const usual = withUsualPrompt(lines);
  const isScript = /^\ufeff?#!/.test(page);
  for (let at = 0; at < lines.length; at++) {
    const typed = usual(lines[at]!.trimStart()).replace(shellPromptPattern, '');
    const command = (isScript ? typed : typed.replace(databasePrompt, '')).replace(
      /^\/ # +|^> (?=(?:sudo )?docker(?!.* swarm join )[ -])/,
      '',
    );
    const isList = !isScript && /^\[\s*$/.test(lines[at]!);
    const isOutput = isList || dockerOutputLine.test(command) || /^> \S+ [^#]/.test(command);
    if ((command === lines[at]!.trimStart() && !isOutput) || lines[at - 1]?.endsWith('\\')) continue;
    if (shellSyntaxErrorIn(lines.slice(begin, at))?.incomplete) continue;
    [lines[at], begin] = [isOutput ? '' : command, at];
    // Drop the output of `docker inspect`, which is indented up to its closing bracket.
    while (isList && /^(?:\s|\]\s*$)/.test(lines[at + 1] ?? '')) lines[++at] = '';
    while (tableHead.test(command) && isRow(lines[at + 1])) lines[++at] = '';
    while (lines[at + 1]?.startsWith('> ') && continuesOnNextLine(lines.slice(begin, at + 1))) {
      at++;
      lines[at] = lines[at]!.slice(2);
    }
  }
  return lines.join('\n');
}

/**
 * Returns the commands of a tutorial that shows terminal sessions. Other lines are dropped as output, unless they
 * continue a command. The first prompt belongs to the shell's machine. Logins, `docker exec` and `exit` are added as
 * the prompts change.
 */
export function withoutPrompts(page: string): string {
  const steps = stepsOf(page);
  if (steps.length === 0) return withoutStrayPrompts(page);
  const own = steps.find(({ prompt }) => prompt === 'machine')?.host ?? '';
  const hosts = new Set(steps.map(({ host }) => host));
  const joins = missingJoins(steps);
  const lines: string[] = [];
  let here = own;
  /** The kinds of nested sessions that are open on this machine, innermost last. */
  let open: string[] = [];
  let session: ReturnType<typeof sessionOf>;
  let isNamed = false;
  /** The `docker exec` command that reopens the latest container prompt, and the machine to run it on. */
  let entered: { readonly command: string; readonly host: string } | undefined;
  const leave = (...kinds: readonly string[]): void => {
    for (; kinds.includes(open.at(-1)!); open.pop()) lines.push('exit');
  };
  for (const [at, step] of steps.entries()) {
    const { prompt, login, host, folder } = step;
    const toFolder = folder ? [`cd ${folder}`] : [];
    // The author left Python with Ctrl-D, which the tutorial doesn't show.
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
        // Reopen the container's prompt, which the author kept open in a second terminal.
        if (entered.host !== here) lines.push(entered.host === own ? 'exit' : `ssh ${entered.host}`);
        lines.push(entered.command, ...toFolder);
        [here, open] = [entered.host, ['container']];
      }
    } else if (prompt === 'machine' && host === '' && (own !== '' || here === '' || session)) {
      if (!isNamed && steps[at - 1]?.prompt === 'container') leave('client', 'container');
      // At a prompt without a hostname, stay on the current machine. (If the tutorial's first prompt had none either,
      // it means the first machine.)
      open = open.filter((kind) => kind === 'root');
    } else if (prompt === 'machine' && session?.kind === 'login') {
      const target = /[^\s@]*$/.exec(lines.at(-1)!.trimEnd())![0];
      // Log in by the name in the prompt instead of the address, as the tutorial uses that name from here on.
      if (host !== here && /^ssh .*\b\d+(?:\.\d+){3}\b/.test(lines.at(-1)!)) lines[lines.length - 1] = `ssh ${login}`;
      // Switch machines: the author logged in to several, each in its own terminal.
      else if (hosts.has(target) && target !== host) lines.push(host === own ? 'exit' : `ssh ${login}`);
      [here, open] = [host, []];
    } else if (prompt === 'machine' && host === here) {
      // Don't exit a named container, because later lines may need it running.
      if (isNamed) open = open.filter((kind) => kind === 'root');
      leave('client', 'container', 'namespace');
    } else if (prompt === 'machine') {
      if (host === own) leave('client', 'container', 'namespace', 'root');
      lines.push(host === own ? 'exit' : `ssh ${login}`);
      [here, open] = [host, []];
    }
    const command = commandOf(step, steps.slice(0, at), steps.slice(at + 1));
    if (at === joins?.at) lines.push(...joins.commands);
    // Keep the comment that says which machine a bare prompt belongs to, and the empty line that ends its effect.
    const above = steps[at - 1]?.shown.at(-1) ?? '-';
    if (prompt === 'machine' && host === '' && /^\s*(?:#|$)/.test(above) && machineLocalCommand.test(command))
      lines.push(above);
    lines.push(joins && host === '' ? leaveOnDownWorker(command, steps.slice(at)) : command);
    session = step.isPlain ? undefined : sessionOf(command);
    if (session?.kind === 'container') {
      const again = / exec /.test(command) ? command : session.name && `docker exec -it ${session.name} sh`;
      entered = again ? { command: again, host: here } : undefined;
    }
    if (prompt === 'machine') isNamed = session?.name !== undefined;
    // Record the session that this command opens, except a database client's, which may have exited at once. A shell in
    // a network namespace shows the machine's usual prompt, unless it is `sh`.
    if (session?.kind === 'namespace') open.push(steps[at + 1]?.prompt === 'container' ? 'namespace' : 'root');
    else if (session?.kind === 'container' || session?.kind === 'root') open.push(session.kind);
    if ((clientQuitCommand.test(command.trim()) || command.trim() === 'logout') && !open.pop()) here = own;
  }
  return `${lines.join('\n')}\n`;
}
