import type { KeptFiles } from '../../client/user-files/kept-files';
import { keepFiles, restoreFiles } from '../../client/user-files/kept-files';
import { TypedInput } from '../../simulation/daemon/containers/processes/stdin';
import { FileSystem } from '../../simulation/unix/files/file-system';
import type { CommandReader } from '../../simulation/unix/line-editor/editor';
import type { Running } from '../../simulation/unix/process';
import type { Shell } from '../../simulation/unix/shell/shell';
import { parseShell, ShellSyntaxError } from '../../simulation/unix/shell/syntax';
import { Terminal } from '../../simulation/unix/terminal';
import type { ShellMachine } from '../shell/machine';
import { startShell } from '../shell/shell';
import { ResizableScreen } from './screen';

const ownFolders = ['/root', '/tmp'];

/**
 * The shell of a notebook. It runs one cell at a time and keeps its variables and working directory between cells.
 * Programs write as to a terminal (see `ShownText`). Its files are in memory, because a lesson can come from anyone and
 * must not see the user's files.
 */
export class CellShell {
  #shell: Running | undefined;
  #next: string | undefined;
  /** Wakes the shell to read the next cell. */
  #wake: (() => void) | undefined;
  #write: (text: string) => void = () => {};
  #done: ((status: number) => void) | undefined;

  readonly #machine: ShellMachine;

  /** `kept` are the files of an earlier shell of the same lesson. */
  constructor({ sync: _, ...machine }: ShellMachine, kept: KeptFiles = {}) {
    const files = new FileSystem();
    for (const folder of ownFolders) files.makeFolder(folder);
    restoreFiles(files, kept);
    this.#machine = { ...machine, files, user: 'root' };
  }

  /** Returns what the cells have written. */
  keepFiles(): KeptFiles {
    return keepFiles(this.#machine.files, ownFolders).files;
  }

  /** Runs a cell's lines and returns the last one's exit code. Only one cell may run at a time. */
  run(lines: string, write: (text: string) => void): Promise<number> {
    const text = lines.replace(/\r\n?/g, '\n').trimEnd();
    if (text === '') return Promise.resolve(0);
    if (isIncomplete(text)) {
      write('bash: the lines end within a command: a quote or a word such as "done" is missing\n');
      return Promise.resolve(2);
    }
    return new Promise((resolve) => {
      this.#write = write;
      this.#done = resolve;
      this.#next = `${text}\n`;
      this.#shell ??= this.#start();
      this.#wake?.();
    });
  }

  /** Sends Ctrl-C to the running cell. */
  interrupt(): void {
    this.#shell?.typed(2, 'forced');
  }

  close(): void {
    this.#shell?.end(129);
  }

  #start(): Running {
    // A terminal without a size counts as unattended, so programs don't ask extra questions.
    const device = new Terminal(new TypedInput(), (text) => this.#write(text));
    const screen = new ResizableScreen({ columns: 120, rows: 30 });
    return startShell(this.#machine, {
      argv: ['bash'],
      env: { HOME: '/root', USER: 'root', TERM: 'xterm-256color' },
      cwd: '/root',
      stdin: device,
      stdout: (text) => device.write(text),
      stderr: (text) => device.write(text),
      terminal: { device, screen, reader: (shell) => this.#reader(shell) },
      ended: (status) => {
        // After `exit`, the next cell starts a new shell.
        this.#shell = undefined;
        this.#wake = undefined;
        this.#tell(status);
      },
    });
  }

  #reader(shell: Shell): CommandReader {
    const cells = this;
    return {
      ownLine: true,
      *line() {
        if (cells.#next === undefined) cells.#tell(shell.status);
        while (cells.#next === undefined) {
          yield (resume) => {
            cells.#wake = resume;
            return () => {
              cells.#wake = undefined;
            };
          };
        }
        const line = cells.#next;
        cells.#next = undefined;
        return { line };
      },
    };
  }

  #tell(status: number): void {
    const done = this.#done;
    this.#done = undefined;
    done?.(status);
  }
}

function isIncomplete(text: string): boolean {
  try {
    parseShell(text);
    return false;
  } catch (error) {
    return error instanceof ShellSyntaxError && error.incomplete;
  }
}
