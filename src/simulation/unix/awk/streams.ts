import { normalizePath } from '../files/file-system';
import type { Process } from '../process';
import { textInput } from '../process';
import type { Run } from '../run-command';
import { call, derive } from '../run-command';
import { Records } from './records';

/** A runtime error in an awk program. */
export class AwkError extends Error {}

/** An output of an awk program: a file, or a pipe to a command that runs when the pipe is closed. */
interface Output {
  write(text: string): void;
  close?(): Run;
}

/** The files and commands that an awk program has opened for reading or writing, by name. */
export class Streams {
  readonly #outputs = new Map<string, Output>();
  readonly #inputs = new Map<string, Records>();

  constructor(private readonly process: Process) {}

  /** Runs a shell command. If `input` is given, the command reads that instead of awk's stdin. */
  *command(line: string, input?: string, stdout = this.process.stdout): Run {
    const shell = derive(this.process, {
      argv: ['sh', '-c', line],
      stdout,
      ...(input === undefined ? {} : { stdin: textInput(input) }),
      signals: {},
      takesPlace: false,
    });
    return yield* call(shell);
  }

  /** Returns the records that `getline` reads from a file or command, or undefined if the file doesn't exist. */
  *input(from: 'file' | 'command', name: string): Run<Records | undefined> {
    let records = this.#inputs.get(name);
    if (records) return records;
    if (from === 'command') {
      let text = '';
      yield* this.command(name, '', (more) => {
        text += more;
      });
      records = Records.of(text);
    } else if (name === '-' || name === '/dev/stdin') records = new Records(this.process.stdin);
    else {
      const content = this.process.fs.read(normalizePath(name, this.process.cwd));
      if (content === undefined) return undefined;
      records = Records.of(content);
    }
    this.#inputs.set(name, records);
    return records;
  }

  /** Returns the output for `print > name`, `print >> name` or `print | name`. */
  output(operator: string, name: string): Output {
    const known = this.#outputs.get(name);
    if (known) return known;
    const output = operator === '|' ? this.#toCommand(name) : this.#toFile(name, operator === '>>');
    this.#outputs.set(name, output);
    return output;
  }

  #toCommand(name: string): Output {
    let text = '';
    const write = (more: string): void => {
      text += more;
    };
    return { write, close: () => this.command(name, text) };
  }

  #toFile(name: string, append: boolean): Output {
    const { process } = this;
    if (name === '/dev/stdout' || name === '-') return { write: (text) => process.stdout(text) };
    if (name === '/dev/stderr') return { write: (text) => process.stderr(text) };
    const path = normalizePath(name, process.cwd);
    const { fs } = process;
    let text = append && !fs.append ? (fs.read(path) ?? '') : '';
    let isOpen = append;
    const write = (more: string): void => {
      try {
        if (!fs.append) text += more;
        if (isOpen && fs.append) fs.append(path, more);
        else fs.write(path, text);
        isOpen = true;
      } catch {
        throw new AwkError(`cannot open "${name}" for output`);
      }
    };
    write('');
    return { write };
  }

  *close(name: string): Run {
    const output = this.#outputs.get(name);
    const read = this.#inputs.delete(name);
    this.#outputs.delete(name);
    if (output?.close) return yield* output.close();
    return output || read ? 0 : -1;
  }

  /** Closes all outputs at the end of the program, which runs the commands that it piped to. */
  *end(): Run<void> {
    for (const name of [...this.#outputs.keys()]) yield* this.close(name);
  }
}
