import { millisecond, second } from '../../../../simulation/runtime';
import type { Wait } from '../../../../simulation/unix/process';
import { either, sleep } from '../../../../simulation/unix/process';
import { connect } from '../../../../simulation/unix/programs/network/connection';
import { signalIfPermitted } from '../../../../simulation/unix/programs/processes/kill';
import type { Run } from '../../../../simulation/unix/run-command';
import type { Interpreter } from '../runtime/interpreter';
import { interpreterLibrary } from '../runtime/library';
import type { Command } from '../runtime/program-commands';
import { Commands, runChildCommand } from '../runtime/program-commands';
import type { ProgramHost } from '../runtime/program-host';
import { addedLineCount } from './calls';
import { statementReader } from './prompt';
import { originalLineNumber } from './text';

/** Matches errors that may occur only because the simulated Python lacks features of the real one. */
const doubtful =
  /^(?:ImportError|SyntaxError|NotImplementedError|MemoryError)\b|^AttributeError: (?:module |'(?:str|match|type|module)')|^TypeError: (?:extra keyword|function)|^OSError: \d+$/;

const words: readonly (readonly [RegExp, string])[] = [
  [/^ImportError: no module named (.*)/, 'ModuleNotFoundError: No module named $1'],
  [/^(NameError: .*) isn't defined/, '$1 is not defined'],
  [/^ZeroDivisionError: divide by zero/, 'ZeroDivisionError: division by zero'],
  [/^IndexError: (list|tuple) index out of range/, 'IndexError: $1 index out of range'],
  [/^ValueError: invalid syntax for integer with base/, 'ValueError: invalid literal for int() with base'],
  [/^ValueError: syntax error in JSON/, 'json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)'],
  [
    /^TypeError: unsupported types for __(\w+)__: (.*), (.*)/,
    'TypeError: unsupported operand type(s) for $1: $2 and $3',
  ],
  [/^(\w+): ?$/, '$1'],
];

const [notPermitted, noSuchProcess] = [1, 3];

/** Returns true if a parser for the full Python language also finds a syntax error. */
function hasMistake(source: string): boolean {
  const cursor = interpreterLibrary().pythonParser.parse(source).cursor();
  while (cursor.next()) if (cursor.type.isError) return true;
  return false;
}

/** Drives a Python program through its waits until it exits. */
export class PythonWork {
  /** The program's exit code, once it has ended. */
  status: number | undefined;
  /** The traceback of the error that ended the program, or undefined if it didn't fail. */
  failure: string | undefined;
  /** True if the simulation may have caused the error. */
  isDoubtful = false;
  #wait: readonly [kind: string, value: unknown] | undefined;
  #came: unknown = null;
  #isTooLarge = false;
  /** The signals for which the program has handlers. */
  #heard: readonly unknown[] = [];
  readonly #signals: number[] = [];
  #wake: (() => void) | undefined;
  /** True if the program waits only for a timer or for requests. */
  #isIdle = false;
  #isAsked = false;
  /** The files whose top level was wrapped in a function, which shifts their line numbers. */
  readonly #moved = new Set<unknown>();
  readonly #commands: Commands;

  /** `serves` returns true once the program waits for requests, and so runs indefinitely. */
  constructor(
    readonly host: ProgramHost,
    readonly serves: () => boolean,
  ) {
    this.#commands = new Commands(host.process);
    host.subscribers.onMessage = () => this.#isIdle && this.#wake?.();
  }

  get isIdle(): boolean {
    return this.#isIdle;
  }

  /** Handles the host calls of `_program.py`. Returns undefined for other calls. */
  answerTo(kind: string, value: unknown): unknown {
    switch (kind) {
      case 'clock':
        return this.host.process.sim.now / second + this.host.slept / 1_000;
      case 'serves':
        return this.serves();
      case 'wait':
        this.#wait = value as readonly [string, unknown];
        return true;
      case 'came': {
        const came = this.#came;
        this.#came = null;
        return came ?? 'nothing';
      }
      case 'start':
        return this.#commands.start(Object(value) as Command);
      case 'job':
        return this.#commands.result(Number(value)) ?? false;
      case 'signal job':
        this.#commands.signal(Number(Object(value)[0]), Number(Object(value)[1]));
        return true;
      case 'hears':
        this.#heard = Array.isArray(value) ? value : [];
        return true;
      case 'exit':
        this.status ??= Number(value) & 0xff;
        return this.#rouse();
      case 'moved':
        this.#moved.add(value);
        return true;
      case 'thread':
        return this.#rouse();
      case 'raise':
        this.#signals.push(Number(value));
        return this.#rouse();
      case 'kill': {
        const { process } = this.host;
        const entry = process.processes.get(Number(Object(value)[0]));
        if (!entry) return noSuchProcess;
        if (!signalIfPermitted(process, entry, 0)) return notPermitted;
        process.sim.after(0, () => signalIfPermitted(process, entry, Number(Object(value)[1])));
        return 0;
      }
      case 'failed':
        ({
          text: this.failure,
          isDoubtful: this.isDoubtful,
          isTooLarge: this.#isTooLarge,
        } = this.#words(String(value)));
        return true;
      case 'traceback':
        return this.#words(String(value));
      default:
        return undefined;
    }
  }

  /** Wakes the program after the current request, which has given it something to do. */
  #rouse(): true {
    if (this.#isAsked) this.host.process.sim.after(0, () => this.#isIdle && this.#wake?.());
    return true;
  }

  /**
   * Lets the program handle a request. If the handler sleeps, the client is delayed but the program's threads aren't.
   */
  answer(python: Interpreter): void {
    const before = [this.host.slept, this.#isAsked] as const;
    this.#isAsked = true;
    try {
      python.answer();
    } finally {
      [this.host.slept, this.#isAsked] = before;
    }
  }

  /**
   * Drives the program until it exits: performs each of its waits, then resumes it. Returns the exit code. With
   * `staysToHear`, an idle server still receives the signals that it handles. `rests` is called before each wait.
   */
  *follow(python: Interpreter, staysToHear = false, rests?: () => void): Run<number | undefined> {
    const { host } = this;
    const { process } = host;
    process.signals.handler = (number) => {
      if (number !== 2 && !this.#heard.includes(number)) return false;
      this.#signals.push(number);
      this.#wake?.();
      return true;
    };
    const signal: Wait = (resume) => {
      this.#wake = resume;
      return () => {
        this.#wake = undefined;
      };
    };
    const statement = statementReader(process);
    for (;;) {
      const wait = this.#wait;
      this.#wait = undefined;
      this.#commands.goOn();
      if (host.slept > 0) yield sleep(process.sim, host.slept * millisecond);
      host.slept = 0;
      host.waited = 0;
      // The kernel kills a program that exceeds its container's memory limit.
      if (this.#isTooLarge) process.exhaust?.();
      if (this.status !== undefined) return this.status;
      rests?.();
      this.#isIdle = !wait || wait[0] === 'sleep';
      if (!wait) {
        if (!staysToHear || !this.serves() || this.#heard.length === 0) process.signals.handler = undefined;
        if (!this.serves()) return undefined;
        if (this.#signals.length === 0) yield signal;
      } else if (wait[0] === 'command') this.#came = yield* runChildCommand(process, Object(wait[1]) as Command);
      else if (wait[0] === 'job')
        yield either(this.#commands.end(Number(Object(wait[1])[0]), Object(wait[1])[1]), signal);
      else if (wait[0] === 'statement') this.#came = yield* statement(signal, () => this.#signals.length > 0);
      else if (wait[0] === 'http') this.#came = yield* host.http(Object(wait[1]));
      else if (wait[0] === 'port') {
        const { host: name, port } = Object(wait[1]);
        this.#came = (yield* connect(process, String(name), Number(port), second)).kind;
      } else if (this.#signals.length === 0)
        yield either(sleep(process.sim, Math.max(millisecond, Math.ceil(Number(wait[1]) * second))), signal);
      if (this.status === undefined) python.goOn(this.#signals.shift());
    }
  }

  /**
   * Converts a MicroPython traceback to Python's format, without the simulated modules and with the program's source
   * lines. `isRaised` is true if the program raised the error itself.
   */
  #words(text: string) {
    const lines = text.trimEnd().split('\n');
    // The error message may span several lines.
    let last = lines.splice(lines.findIndex((line, at) => at > 0 && !line.startsWith('  '))).join('\n');
    let isDoubtful = doubtful.test(last);
    const { file, title = file, plain } = this.host.program as { readonly [name: string]: string | undefined };
    const source = plain ?? this.host.process.fs.read(file ?? '') ?? '';
    // Python shows source lines only for files and, from 3.13 on, for `-c` code.
    const isNew = /^3\.(?:1[3-9]|[2-9]\d)/.test(this.host.process.env.get('PYTHON_VERSION') ?? '');
    let lastLine = '';
    const places = lines.slice(1).flatMap((line) => {
      const [, path, number, inner] = /^ {2}File "(.*)", line (\d+)(?:, in (.*))?$/.exec(line) ?? [];
      const isMoved = this.#moved.has(path === title ? file : path);
      if (
        path === undefined ||
        path.startsWith('/usr/local/lib/python3/') ||
        !/^[/<]/.test(path) ||
        (line.endsWith('in <module>') && isMoved)
      )
        return [];
      const own = path === title;
      const whole = own ? source : (this.host.process.fs.read(path) ?? '');
      const at = originalLineNumber(whole, Number(number) - (isMoved ? addedLineCount : 0));
      const told = whole.split('\n')[at - 1]?.trim();
      lastLine = told ?? '';
      const isUnread = inner === undefined && last.startsWith('SyntaxError');
      if (isUnread && hasMistake(whole)) isDoubtful = false;
      return [
        `  File "${path}", line ${at}${isUnread ? '' : `, in ${inner === '_program' || inner === undefined ? '<module>' : inner}`}`,
        ...(told && (isUnread || path.startsWith('/') || (isNew && path === '<string>')) ? [`    ${told}`] : []),
      ];
    });
    const isTooLarge = last.startsWith('MemoryError');
    const isRaised = !isDoubtful && new RegExp(`^(?:.*[:;] *)?raise ${/^\w+/.exec(last)?.[0]}`).test(lastLine);
    for (const [found, said] of words) last = last.replace(found, said);
    if (isDoubtful) last += ' (the simulation may lack it)';
    return { text: [lines[0], ...places, last, ''].join('\n'), isDoubtful, isTooLarge, isRaised };
  }
}
