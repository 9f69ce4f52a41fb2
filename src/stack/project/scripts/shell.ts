// Reads the commands of a script as a shell would pass them on. Nothing is run.
import type { Variables } from './variables';
import { anyText, expandVariables, joinValues, maxValueLength } from './variables';
import type { Statement, Word } from './words';
import { splitStatements } from './words';

/** A command with its variables expanded. Its texts may contain `anyText`. */
export interface ShellCommand {
  /** A command that only prints keeps just its name. */
  readonly words: readonly string[];
  /** The files of its redirections. */
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
  /** The commands whose output it reads, from a pipe or from `<(…)`. */
  readonly feeders: readonly ShellCommand[];
  /** The folder to which the script has changed. */
  readonly folder: string | undefined;
  /** Its value of `DOCKER_CONTEXT`. */
  readonly dockerContext?: string | undefined;
}

const keyword = /^(?:if|then|elif|else|while|until|do|time|[!{}]|export|local|readonly|declare)$/;
const assignment = /^(\w+)(\+?)=(.*)/s;
const printer = /^(?:echo|printf|write-\w+|(?:log|print)(?:_\w+)?|info|warn(?:ing)?|error|die)$/i;
const shell = /^(?:ssh|(?:ba|z)?sh)$/;
const dockerCommand = /\b(?:docker|podman)\S*\s/;
const absolutePath = /^[/~*]/;
const spaces = /\s+/;
const contextVariable = 'DOCKER_CONTEXT';

/** These bound the work for a script with loops in loops, scripts in scripts, or an endless pipe. */
const maxRepeatedStatements = 20_000;
const maxDepth = 5;
const maxFeeders = 20;

/** Returns the texts with which a statement starts, up to its first word that is no keyword. */
function leadingWords({ words }: Statement): string[] {
  const texts = words.map((word) => word[0]?.text ?? '');
  const end = texts.findIndex((text) => !keyword.test(text));
  return end < 0 ? texts : texts.slice(0, end + 1);
}

/** Keeps the variables and the folder from one piece of a script to the next. */
export class ShellReader {
  readonly commands: ShellCommand[] = [];
  readonly variables: Map<string, string>;
  folder: string | undefined;
  readonly #outerFolders: (string | undefined)[] = [];
  #previousFolder: string | undefined;
  /** For each open `if` or `case`, what its variables may be after it. */
  readonly #branches: Map<string, string>[] = [];
  #depth = 0;
  #repeated = 0;

  constructor(variables: Variables = new Map(), folder?: string) {
    this.variables = new Map(variables);
    this.folder = folder;
  }

  read(script: string): void {
    const statements = splitStatements(script);
    const loops: { readonly start: number; readonly name?: string; readonly values: string[] }[] = [];
    let piped: readonly ShellCommand[] = [];

    for (let at = 0; at < statements.length; at++) {
      const statement = statements[at] as Statement;
      const leading = leadingWords(statement);
      this.#followBranches(leading);

      if (leading.includes('while') || leading.includes('until')) loops.push({ start: at, values: [] });
      if (leading.includes('for')) {
        const [name, , ...values] = statement.words.slice(leading.length).flatMap((word) => this.#expand(word));
        loops.push({ start: at, name, values: values.length > 0 ? values : [anyText] });
      }

      // A loop such as `while read line; do …; done < file` reads that file.
      if (leading.includes('done') && statement.inputs.length > 0) {
        const inputs = statement.inputs.flatMap((word) => this.#expand(word));
        this.commands.push({ words: ['read'], inputs, outputs: [], feeders: [], folder: this.folder });
      }

      const loop = loops.at(-1);
      if (loop && (leading.includes('for') || leading.includes('done'))) {
        const value = loop.values.shift();
        this.#repeated += at - loop.start;
        if (loop.name === undefined || value === undefined || this.#repeated > maxRepeatedStatements) loops.pop();
        else {
          this.variables.set(loop.name, value);
          at = loop.start;
        }
        continue;
      }

      const next = statement.end === '|' ? statements[at + 1] : undefined;
      const command = this.#run(
        statement,
        piped,
        next !== undefined && leadingWords(next).some((word) => shell.test(word)),
      );
      if (command) piped = next ? [...command.feeders, command].slice(-maxFeeders) : [];

      if (statement.end === '(') this.#outerFolders.push(this.folder);
      if (statement.end === ')') this.#leaveFolder();
    }
  }

  /** Reads a script whose `cd` doesn't last, and returns its commands. */
  readSubshell(script: string): ShellCommand[] {
    if (this.#depth >= maxDepth) return [];

    const { folder } = this;
    const start = this.commands.length;
    this.#depth++;
    this.read(script);
    this.#depth--;
    this.folder = folder;
    return this.commands.slice(start);
  }

  #followBranches(leading: readonly string[]): void {
    if (leading.includes('if') || leading.includes('case')) this.#branches.push(new Map());
    if (!leading.includes('fi') && !leading.includes('esac')) return;

    for (const [name, value] of this.#branches.pop() ?? []) this.#assign(name, value);
  }

  #assign(name: string, text: string): void {
    const value = text.slice(0, maxValueLength) || anyText;
    const branch = this.#branches.at(-1);
    branch?.set(name, joinValues(branch.get(name) ?? this.variables.get(name) ?? value, value));
    this.variables.set(name, value);
  }

  /** Returns several words for an unquoted variable with spaces. */
  #expand(word: Word, feeders: ShellCommand[] = []): string[] {
    const isAssignment = assignment.test(word[0]?.text ?? '');
    const words = [''];

    for (const { kind, text, isQuoted } of word) {
      let value = kind === 'variable' ? expandVariables(text, this.variables) : text;
      if (kind === 'substitution' || kind === 'process') {
        const commands = this.readSubshell(text);
        if (kind === 'process') feeders.push(...commands.slice(-maxFeeders));
        value = kind === 'process' ? '-' : anyText;
      }

      const [first, ...more] = kind === 'variable' && !isQuoted && !isAssignment ? value.split(spaces) : [value];
      words.push(`${words.pop()}${first}`, ...more);
    }
    return words;
  }

  #run(statement: Statement, piped: readonly ShellCommand[], feedsShell: boolean): ShellCommand | undefined {
    const feeders = [...piped];
    const expand = (written: readonly Word[]) => written.flatMap((word) => this.#expand(word, feeders));
    const all = expand(statement.words);
    const start = all.findIndex((word) => !keyword.test(word) && !assignment.test(word));
    if (start < 0) {
      for (const [, name, appends, value = ''] of all.map((word) => assignment.exec(word) ?? []))
        if (name) this.#assign(name, appends ? (this.variables.get(name) ?? anyText) + value : value);
      return undefined;
    }

    const [program = '', ...args] = all.slice(start);
    const inputs = expand(statement.inputs);
    const outputs = expand(statement.outputs);
    const prints = printer.test(program) && !feedsShell;
    const words = prints ? [program] : [program, ...args];
    const own = all.slice(0, start).map((word) => assignment.exec(word) ?? []);
    const dockerContext = own.find(([, name]) => name === contextVariable)?.[3] ?? this.variables.get(contextVariable);
    const command = { words, inputs, outputs, feeders, folder: this.folder, dockerContext };
    this.commands.push(command);
    this.#changeFolder(program, args.at(-1));

    // A program such as ssh takes a script as an argument or as its input.
    const showsDocuments = program === 'cat' && outputs.length === 0 && !feedsShell;
    const scripts = [...command.words, ...(showsDocuments ? [] : statement.documents)];
    for (const script of scripts.filter((text) => dockerCommand.test(text))) this.readSubshell(script);
    return command;
  }

  #changeFolder(program: string, to = anyText): void {
    const from = this.folder;
    if (program === 'popd') this.#leaveFolder();
    if (program === 'pushd') this.#outerFolders.push(from);
    if (program !== 'cd' && program !== 'pushd') return;

    if (to === '-') this.folder = this.#previousFolder;
    else this.folder = joinPath(from, to).slice(-maxValueLength);
    this.#previousFolder = from;
  }

  #leaveFolder(): void {
    if (this.#outerFolders.length > 0) this.folder = this.#outerFolders.pop();
  }
}

/** Returns the path that a command in `folder` means. One that starts with a variable counts as absolute. */
export const joinPath = (folder: string | undefined, path: string): string =>
  folder === undefined || absolutePath.test(path) ? path : `${folder}/${path}`;

export function readShell(script: string, variables?: Variables, folder?: string): ShellCommand[] {
  const reader = new ShellReader(variables, folder);
  reader.read(script);
  return reader.commands;
}
