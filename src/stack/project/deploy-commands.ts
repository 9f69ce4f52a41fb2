// Reads the `docker stack deploy` commands in a repository's scripts, workflows and manuals. Nothing is run.
import { isRecord } from '../../formats/collections';
import { SourceDocument } from '../yaml/source';

/** A command as it is written. Its paths may have variables, and may be those of another machine. */
export interface DeployCommand {
  readonly files: readonly string[];
  /** Undefined if a variable gives the name. */
  readonly name: string | undefined;
  /** The folder of the last `cd` before the command. */
  readonly folder: string | undefined;
}

/** Matches a command, and captures the text before it on its line, and its arguments. */
const deployCommand =
  /^(.{0,300}?)(?:\bdocker|\$[({]?DOCKER\w*[)}]?)(?: +-\S+(?: +[^\s-]\S*)?){0,4} +stack +(?:deploy|up) +(.*)/;
const lineContinuation = /[\\`]\r?\n(?=[ \t]+-)|\\\r?\n/g;
const commentLine = /^\s*#/;
const variable = /\$\{\{.{0,200}?\}\}|\{\{.{0,200}?\}\}|\$\{[^}]{0,200}\}|\$\([^)]{0,200}\)|\$\w+/g;
const endOfCommand = /[;|&)`>]| #/;
const quote = /["']|\\(?=["'])/g;
const word = /(?:"[^"]*"|'[^']*'|\S)+/g;
const changeOfFolder = /(?:^|[\s;&("'])cd +["']?([^\s;&"')]+)/;
const yamlPath = /[^\s<"'(=]+\.ya?ml\b/g;
const substitutedInput = /<\([^)]*\)/;
const fileOption = /^(?:-c|--compose-file)(?:=(.+))?$/;
const stackName = /^[a-z0-9][\w-]*$/i;
/** Matches the words that a manual writes in place of a name. */
const placeholder = /^(?:[A-Z_]+|(?:your|my)?[-_]?stack[-_]?name|your[-_].*)$/;
const optionsWithValue: ReadonlySet<string> = new Set(['--resolve-image', '--orchestrator']);

const maxLineLength = 2_000;

/** Stands for every variable, so that its braces and spaces don't split a command. */
export const anyVariable = '$';

export const withAnyVariable = (text: string): string => text.replace(variable, anyVariable);

export function deployCommandsIn(text: string): DeployCommand[] {
  const commands: DeployCommand[] = [];
  let folder: string | undefined;

  for (const written of text.replace(lineContinuation, ' ').split(/\r?\n/)) {
    if (commentLine.test(written)) continue;

    let rest = written.includes('stack') ? written.slice(0, maxLineLength) : '';
    if (!rest) folder = changeOfFolder.exec(written)?.[1] ?? folder;

    // A line may have several commands.
    while (rest) {
      const [, before = rest, after = ''] = deployCommand.exec(rest) ?? [];
      folder = changeOfFolder.exec(before)?.[1] ?? folder;
      const command = commandOf(before, after);
      if (command) commands.push({ ...command, folder: folder?.replace(variable, anyVariable) });
      rest = after;
    }
  }
  return commands;
}

function commandOf(before: string, after: string): Omit<DeployCommand, 'folder'> | undefined {
  const plain = after.replace(variable, anyVariable);
  const [own = ''] = plain.replace(substitutedInput, '-').split(endOfCommand);
  const [line = '', input = ''] = own.split(/ <(?![\w-]+$)/);
  const words = (line.match(word) ?? []).map((text) => text.replace(quote, ''));

  const files: string[] = [];
  const names: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const text = words[at] ?? '';
    const option = fileOption.exec(text);
    if (option) files.push(...(option[1] ?? words[++at] ?? '').split(','));
    else if (optionsWithValue.has(text)) at++;
    else if (!text.startsWith('-')) names.push(text);
  }

  // `-c -` reads what a pipe or a redirection gives, as from `envsubst < stack.yml`.
  const piped = [before.replace(variable, anyVariable).split(/&&|;/).at(-1), substitutedInput.exec(plain), input];
  const paths = files.flatMap((file) => (file === '-' ? (piped.join(' ').match(yamlPath) ?? []) : file));
  return literalCommand(paths, names.find((name) => name !== anyVariable) ?? names[0] ?? '');
}

/** Returns a command, unless it is a pattern for any stack. */
function literalCommand(files: readonly string[], name: string): Omit<DeployCommand, 'folder'> | undefined {
  if (files.length === 0) return undefined;
  if (stackName.test(name) && !placeholder.test(name)) return { files, name };

  const hasLiteralFiles = !files.some((file) => file.includes(anyVariable));
  return name.includes(anyVariable) && hasLiteralFiles ? { files, name: undefined } : undefined;
}

export const stackAction = /\buses:.*(?:stack|swarm)/i;
const fileInput = /^(?:(?:stack|compose)[-_]?)?files?(?:[-_]name)?$/;
const nameInput = /^(?:stack[-_]?)?name$|^stack$/;

/** Returns the deployments of a workflow's steps that leave the command to an action. */
export function deployStepsIn(workflow: string): DeployCommand[] {
  const top = new SourceDocument(workflow).value;
  const jobs = isRecord(top) && isRecord(top.jobs) ? Object.values(top.jobs) : [];
  const steps: unknown[] = jobs.flatMap((job) => (isRecord(job) && Array.isArray(job.steps) ? job.steps : []));

  return steps.flatMap((step) => {
    if (!isRecord(step) || !isRecord(step.with) || !stackAction.test(`uses: ${step.uses}`)) return [];

    const inputs = Object.entries(step.with);
    const input = (key: RegExp) => String(inputs.find(([name]) => key.test(name))?.[1] ?? '');
    const files = input(fileInput).replace(variable, anyVariable).match(yamlPath) ?? [];
    const command = literalCommand(files, input(nameInput).replace(variable, anyVariable));
    return command ? [{ ...command, folder: undefined }] : [];
  });
}
