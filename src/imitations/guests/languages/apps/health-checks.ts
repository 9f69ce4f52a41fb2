// Runs the files of an application that a health check or an exec names.

import type { Container } from '../../../../simulation/daemon/containers/container';
import { isAssumed, isOneOfMany } from '../../../../simulation/daemon/containers/processes/main-process';
import { contentsOf } from '../../../../simulation/daemon/images/contents';
import type { HttpOutcome, Process, Program } from '../../../../simulation/unix';
import { looksStandIn } from '../../../../simulation/unix/built-program';
import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Run } from '../../../../simulation/unix/run-command';
import { derive, finish } from '../../../../simulation/unix/run-command';
import { unsimulated } from '../../../../simulation/unix/table';
import { nodeCommand } from '../node/command';
import { nodeFile } from '../node/node';
import { phpCommand, phpProgram } from '../php/server';
import { programPath, pythonCommand, pythonProgram } from '../python/python';
import { ofUnknownWork } from './libraries';

/** The text of the file that `node` or `python` is to run; undefined where the simulation doesn't have it. */
function sourceOf(process: Process, argv: readonly string[]): string | undefined {
  const python = pythonCommand(argv);
  const file = python ? programPath(process, python, process.cwd) : nodeCommand(argv.slice(1)).file;
  const text = file === undefined ? undefined : process.fs.read(normalizePath(file, process.cwd));
  return text === undefined || looksStandIn(text) ? undefined : text;
}

/** Runs `php FILE`, other than in a build. Other commands, and files that need more than is simulated, are left to `otherwise`. */
export const withPhp = (argv: readonly string[], otherwise: Program): Program =>
  function* (process) {
    const status = process.isBuild ? undefined : yield* phpProgram(process, argv);
    return status ?? (yield* finish(otherwise, process));
  };

/** `node FILE`, `php FILE` and unknown package managers, which may bring any program, beside a container's first process. */
export function besideFirst(argv: readonly string[]): Program | undefined {
  if (phpCommand(argv)) return withPhp(argv, unsimulated);
  if (/(?:^|\/)(?:emerge|pacman|swupd|tdnf|zypper)$/.test(argv[0] ?? ''))
    return (process) => {
      process.addTools(['*']);
      return unsimulated(process);
    };
  const program = nodeFile(argv, unsimulated);
  return program && ((process) => (sourceOf(process, argv) === undefined ? unsimulated : program)(process));
}

/** The simulation's words for what it lacks. */
const ofGaps = /[Tt]he simulation |what it does is not simulated/;
/** Errors that a correct program may have in the simulation alone. */
const doubtful = /\b(?:Attribute|Import|Key|ModuleNotFound|Name|NotImplemented|Reference|Type)Error\b/;
const catches = /\b(?:catch|except)\b/;
/** Words of programs that look at files and processes, which a program that isn't simulated would have made. */
const looksInside = /\b(?:child_process|fs|glob|open|os\.(?:listdir|path|stat|system)|pathlib|subprocess)\b/;

interface Result {
  /** Undefined where the simulation doesn't know it. */
  readonly status: number | undefined;
  readonly output: string;
  /** Its requests, each with the status of the answer. */
  readonly asked: readonly (readonly [question: Parameters<Process['http']>, status: number])[];
}

/** `ran`: the count at the last run of the file. */
type Row = Result & { readonly pid: number; readonly ran: number; count: number };

const statusOf = (outcome: HttpOutcome): number => (outcome.kind === 'answer' ? outcome.status : 0);

/** The last result of each command line of a container's check, and how many checks in a row had it. */
const rows = new WeakMap<Container, Map<string, Row>>();

/**
 * Whether the last result holds. A run costs much time, so a check repeats the requests of the last one instead. The longer their
 * statuses and the result stay the same, the more rarely the file runs.
 */
function holds({ asked, count, ran }: Row, source: string, process: Process): boolean {
  if (count > ran * (looksInside.test(source) ? 1.03 : 1.2)) return false;
  return asked.every(([question, status]) => statusOf(process.http(...question)) === status);
}

/** A health check that runs a file of the application. `guess` takes its place where the simulation may be the cause of its failure. */
export const ownCheck = (container: Container, guess: Program): Program =>
  function* (process) {
    const { argv } = process;
    const program = pythonCommand(argv) ? pythonProgram(process) : nodeFile(argv, unsimulated);
    const source = program && !isOneOfMany(container) ? sourceOf(process, argv) : undefined;
    if (!program || source === undefined) return yield* finish(guess, process);
    const known = rows.get(container) ?? new Map<string, Row>();
    let row = known.get(argv.join(' '));
    if (row?.pid !== container.pid || !holds(row, source, process)) {
      const result = yield* resultOf(container, program, source, process);
      const count = row?.pid === container.pid && row.status === result.status ? row.count : 0;
      row = { ...result, pid: container.pid, count, ran: count };
      // A line with the time in it is another one each time.
      if (known.size > 9) known.clear();
      rows.set(container, known.set(argv.join(' '), row));
    }
    row.count++;
    if (row.status === undefined) return yield* finish(guess, process);
    process.stdout(row.output);
    return row.status;
  };

function* resultOf(container: Container, program: Program, source: string, process: Process): Run<Result> {
  let output = '';
  const asked: Result['asked'][number][] = [];
  // Its build has run programs whose files are missing here.
  const lacksFiles = contentsOf(container.definition).tools.has(ofUnknownWork);
  let [isRefused, isUnknown] = [false, source.includes('::1')];
  const write = (text: string) => {
    output += text;
  };
  const http: Process['http'] = (host, port, request) => {
    const outcome = process.http(host, port, request);
    asked.push([[host, port, request], statusOf(outcome)]);
    // Nobody knows the ports of a server that isn't simulated, nor the world outside.
    const isKnown = host.startsWith('127.')
      ? !isAssumed(container) || container.site?.listens?.(port, host) === false
      : /^(?:10|172|192)\./.test(host);
    if (outcome.kind === 'answer' && outcome.status === 404 && lacksFiles) isUnknown = true;
    else if (outcome.kind === 'answer') isRefused ||= outcome.status >= 400;
    else if (isKnown) isRefused = true;
    else isUnknown = true;
    return outcome;
  };
  const run = finish(program, derive(process, { stdout: write, stderr: write, http }));
  let step = run.next();
  try {
    for (; !step.done && !ofGaps.test(output); step = run.next()) yield step.value;
  } finally {
    run.return(0);
  }
  if (!step.done || ofGaps.test(output)) return { status: undefined, output, asked };
  const mayBeOurs =
    isUnknown ||
    doubtful.test(output) ||
    catches.test(source) ||
    (looksInside.test(source) && (lacksFiles || isAssumed(container)));
  return { status: step.value === 0 || isRefused || !mayBeOurs ? step.value : undefined, output, asked };
}
