import { normalizePath } from '../files/file-system';
import type { Process } from '../process';
import { textInput } from '../process';
import type { Run } from '../run-command';
import { call, derive } from '../run-command';
import { Records } from './records';

/** Something that a program does wrong. */
export class AwkError extends Error {}

/** Where a program writes: a file, or the input of a command that runs when it is closed. */
interface Output {
  write(text: string): void;
  close?(): Run;
}

/** Files and commands that a program reads from and writes to, by the names it gives them. */
export class Streams {
  readonly #outputs = new Map<string, Output>();
  readonly #inputs = new Map<string, Records>();

  constructor(private readonly process: Process) {}

  /** Runs a line of shell; with `input`, it doesn't read the program's own. */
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

  /** The records that `getline` reads; undefined for a file that isn't there. */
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

  /** Where `print > name`, `print >> name` and `print | name` write to. */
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

  /** The program is over: commands that it wrote to run. */
  *end(): Run<void> {
    for (const name of [...this.#outputs.keys()]) yield* this.close(name);
  }
}
