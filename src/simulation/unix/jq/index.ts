import { messageOf } from '../../../api/errors';
import { second } from '../../runtime';
import { normalizePath } from '../files/file-system';
import { noteGap } from '../gap';
import { moreInput, readAll } from '../input';
import { ExpressionError } from '../library/expression';
import { OverLimit } from '../limit';
import type { Process, Program } from '../process';
import { onTerminal } from '../process';
import { readFileText } from '../programs/given';
import type { Run } from '../run-command';
import { JqError } from './functions';
import type { Json, JsonStyle } from './json';
import { JsonError, JsonReader, jsonText, parseJson } from './json';
import { Halt, Jq } from './run';
import { JqSyntaxError, parseJq } from './syntax';

const longFlags: Readonly<Record<string, string>> = {
  'raw-output': 'r',
  'join-output': 'j',
  'compact-output': 'c',
  slurp: 's',
  'null-input': 'n',
  'exit-status': 'e',
  'raw-input': 'R',
  'sort-keys': 'S',
  'color-output': 'C',
  'monochrome-output': 'M',
  'ascii-output': 'a',
  'raw-output0': '0',
};
const flags = new Set(Object.values(longFlags));

/** The parsed command line of jq. */
interface Invocation {
  readonly flags: Set<string>;
  indent: string;
  program: string | undefined;
  readonly files: string[];
  readonly variables: Map<string, Json>;
}

/** A usage error, with its exit code. */
class UsageError extends Error {
  constructor(
    message: string,
    readonly code = 2,
  ) {
    super(message);
  }
}

const useHelp =
  'Use jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq';

function fileText(process: Process, name: string): string {
  const content = readFileText(process.fs, normalizePath(name, process.cwd));
  if (content === undefined) throw new UsageError(`error: Could not open ${name}: No such file or directory`);
  return content;
}

function valuesOf(text: string): Json[] {
  const reader = new JsonReader(text);
  const all: Json[] = [];
  for (let value = reader.next(); value !== undefined; value = reader.next()) all.push(value);
  return all;
}

function read(process: Process): Invocation {
  const found: Invocation = { flags: new Set(), indent: '  ', program: undefined, files: [], variables: new Map() };
  const named = new Map<string, Json>();
  const positional: Json[] = [];
  const words = process.argv.slice(1);
  let rest: 'files' | 'args' | 'jsonargs' = 'files';
  let fromFile = false;
  let options = true;
  const set = (name: string, value: Json): void => {
    named.set(name, value);
    found.variables.set(name, value);
  };
  while (words.length > 0) {
    const word = words.shift()!;
    if (!options || !/^-./.test(word)) {
      if (found.program === undefined) found.program = word;
      else if (rest === 'files') found.files.push(word);
      else positional.push(rest === 'args' ? word : parseJson(word));
      continue;
    }
    const long = /^--(.+)/.exec(word)?.[1];
    const take = (): string => {
      const next = words.shift();
      if (next === undefined) throw new UsageError(`error: ${word} takes a parameter`);
      return next;
    };
    if (word === '--') options = false;
    else if (long === undefined) {
      for (const letter of word.slice(1)) {
        if (letter === 'f') fromFile = true;
        else if (flags.has(letter)) found.flags.add(letter);
        else if (letter === 'h') throw new UsageError(usage, 0);
        else if (letter === 'V') throw new UsageError('jq-1.6', 0);
        else throw new UsageError(`Unknown option ${word}\n${useHelp}`);
      }
    } else if (longFlags[long]) found.flags.add(longFlags[long]);
    else if (long === 'from-file') fromFile = true;
    else if (long === 'tab') found.indent = '\t';
    else if (long === 'indent') found.indent = ' '.repeat(Number(take()));
    else if (long === 'unbuffered') continue;
    else if (long === 'arg') set(take(), take());
    else if (long === 'argjson') {
      const [name, text] = [take(), take()];
      try {
        set(name, parseJson(text));
      } catch {
        throw new UsageError(`Invalid JSON text passed to --argjson\n${useHelp}`);
      }
    } else if (long === 'rawfile' || long === 'slurpfile') {
      const name = take();
      const text = fileText(process, take());
      set(name, long === 'rawfile' ? text : valuesOf(text));
    } else if (long === 'args' || long === 'jsonargs') rest = long;
    else if (long === 'version') throw new UsageError('jq-1.6', 0);
    else if (long === 'help') throw new UsageError(usage, 0);
    else throw new UsageError(`Unknown option ${word}\n${useHelp}`);
  }
  if (fromFile && found.program !== undefined) found.program = fileText(process, found.program);
  found.variables.set(
    'ARGS',
    new Map<string, Json>([
      ['positional', positional],
      ['named', named],
    ]),
  );
  found.variables.set('ENV', new Map<string, Json>(process.env));
  return found;
}

const usage = `Usage:\tjq [OPTIONS] FILTER [FILES...]
\tjq [OPTIONS] --args FILTER [ARGUMENTS...]
\tjq [OPTIONS] --jsonargs FILTER [JSON_VALUES...]`;

/** Reads jq's input values in order, and tracks which file and line the last one came from. */
class Inputs {
  #reader: JsonReader | undefined;
  #lines: string[] | undefined;
  name = '<unknown>';

  constructor(
    private readonly texts: { readonly name: string; readonly text: string }[],
    private readonly raw: boolean,
  ) {}

  get line(): number {
    return this.#reader?.lines ?? 0;
  }

  get place(): string {
    return this.name === '<unknown>' ? this.name : `${this.name}:${this.line}`;
  }

  next(): Json | undefined {
    for (;;) {
      const value = this.raw ? this.#lines?.shift() : this.#reader?.next();
      if (value !== undefined) return value;
      const text = this.texts.shift();
      if (!text) return undefined;
      this.name = text.name;
      if (this.raw)
        this.#lines = text.text
          .replace(/\n$/, '')
          .split('\n')
          .slice(0, text.text === '' ? 0 : undefined);
      else this.#reader = new JsonReader(text.text);
    }
  }

  /** Returns all remaining input as one array, or as one string in raw mode. */
  whole(): Json {
    if (this.raw) return this.texts.splice(0).reduce((all, { text }) => all + text, '');
    const all: Json[] = [];
    for (let value = this.next(); value !== undefined; value = this.next()) all.push(value);
    return all;
  }
}

/** Runs a jq filter on JSON from files or stdin. */
export const jq: Program = function* (process) {
  const complain = (message: string): void => process.stderr(`${message}\n`);
  let invocation: Invocation;
  try {
    invocation = read(process);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (error.message.startsWith('Unknown option')) noteGap(process, error.message);
    if (error.code === 0) process.stdout(`${error.message}\n`);
    else complain(`jq: ${error.message}`);
    return error.code;
  }
  const { flags: given, files } = invocation;
  const program = invocation.program ?? (onTerminal(process, 0) && onTerminal(process, 1) ? undefined : '.');
  if (program === undefined) {
    complain(usage);
    return 2;
  }
  const style: JsonStyle = {
    ...(!given.has('c') && invocation.indent !== '' && { indent: invocation.indent }),
    sorted: given.has('S'),
    ascii: given.has('a'),
    colours: given.has('C') || (onTerminal(process, 1) && !given.has('M')),
  };
  let inputs = new Inputs([], false);
  let filter: Jq;
  try {
    filter = new Jq(parseJq(program), invocation.variables, {
      next: () => inputs.next(),
      say: (text) => process.stderr(text),
      now: process.sim.now / second,
      file: files[0],
      line: () => inputs.line,
    });
  } catch (error) {
    if (!(error instanceof JqSyntaxError)) throw error;
    // The real jq has more functions and forms than this one.
    noteGap(process);
    complain(
      `jq: error: ${error.message} at <top-level>, line 1:\n${program}${' '.repeat(error.spaces)}\njq: 1 compile error`,
    );
    return 3;
  }
  let status = 0;
  let last: Json | undefined;
  const one = (value: Json): void => {
    try {
      for (const result of filter.values(value)) {
        last = result;
        const raw = typeof result === 'string' && (given.has('r') || given.has('j') || given.has('0'));
        process.stdout((raw ? result : jsonText(result, style)) + (given.has('j') ? '' : given.has('0') ? '\0' : '\n'));
      }
    } catch (thrown) {
      const error = thrown instanceof RangeError ? new JqError('too deep or too large for the simulation') : thrown;
      if (!(error instanceof JqError || error instanceof ExpressionError || error instanceof OverLimit)) throw error;
      const isText = !(error instanceof JqError) || typeof error.value === 'string';
      complain(`jq: error (at ${inputs.place})${isText ? '' : ' (not a string)'}: ${error.message}`);
      status = 5;
    }
  };
  const whole = given.has('s') || given.has('n');
  try {
    if (files.length === 0 && !whole) {
      status = yield* asTheyCome(process, given.has('R'), (next) => {
        inputs = next;
        for (let value = next.next(); value !== undefined; value = next.next()) one(value);
        return status;
      });
    } else {
      const texts: { name: string; text: string }[] = [];
      for (const name of files) {
        const text =
          name === '-' ? yield* readAll(process) : readFileText(process.fs, normalizePath(name, process.cwd));
        if (text !== undefined) texts.push({ name: name === '-' ? '<stdin>' : name, text });
        else {
          complain(`jq: error: Could not open ${name}: No such file or directory`);
          status = 2;
        }
      }
      // With -n, don't wait for stdin unless the program calls `input` or `inputs`.
      const reads = files.length === 0 && (!given.has('n') || /\binputs?\b/.test(program));
      if (reads) texts.push({ name: '<stdin>', text: yield* readAll(process) });
      inputs = new Inputs(texts, given.has('R'));
      if (given.has('n')) one(null);
      else if (given.has('s')) one(inputs.whole());
      else for (let value = inputs.next(); value !== undefined; value = inputs.next()) one(value);
    }
  } catch (error) {
    if (error instanceof Halt) {
      if (error.value !== undefined && error.value !== null)
        process.stderr(typeof error.value === 'string' ? error.value : `${jsonText(error.value)}\n`);
      return error.code;
    }
    if (!(error instanceof JsonError)) throw error;
    complain(`parse error: ${messageOf(error)}`);
    return 4;
  }
  if (status === 0 && given.has('e')) return last === undefined ? 4 : last === null || last === false ? 1 : 0;
  return status;
};

/**
 * Passes stdin on as soon as complete lines with complete values arrive, so that slow input is printed without delay.
 */
function* asTheyCome(process: Process, raw: boolean, take: (inputs: Inputs) => number): Run {
  const { stdin } = process;
  let text = '';
  let status = 0;
  for (;;) {
    const { ended } = stdin;
    text += stdin.take();
    if (ended) return text === '' ? status : take(new Inputs([{ name: '<stdin>', text }], raw));
    const end = text.lastIndexOf('\n') + 1;
    if (end > 0 && (raw || isWhole(text.slice(0, end)))) {
      status = take(new Inputs([{ name: '<stdin>', text: text.slice(0, end) }], raw));
      text = text.slice(end);
    }
    yield moreInput(stdin);
  }
}

function isWhole(text: string): boolean {
  try {
    valuesOf(text);
    return true;
  } catch {
    return false;
  }
}
