// Health checks that start an interpreter only to send a request, as `python -c "urllib.request.urlopen(...)"`. A start costs much time.

import type { Container } from '../../../../simulation/daemon/containers/container';
import type { HttpOutcome, Process, Program } from '../../../../simulation/unix';
import { derive, finish } from '../../../../simulation/unix/run-command';
import { nodeCommand } from '../node/command';
import { nodeLine } from '../node/node';
import { pythonCommand, pythonProgram } from '../python/python';

/** The words of programs that send requests, and look at nothing but the statuses of the answers. */
const ofRequests = new Set(
  (
    'AF_INET Error Exception Request SOCK_STREAM SystemExit and assert await catch close connect connect_ex const ' +
    'create_connection else end env environ err error except exit fetch from get getcode getenv head host hostname http ' +
    'httpx import let method new path port print process raise raise_for_status req request requests require res resp ' +
    'response resume settimeout socket status statusCode status_code sys then throw timeout try url urllib urlopen with'
  ).split(' '),
);

function onlyAsks(code: string): boolean {
  // A text may have code in braces, or name Node's event for a body.
  const bare = code.replace(/(["'`])(.*?)\1/g, (_, __, text: string) => ` ${text.match(/\{.*\}|^data$/) ?? ''} `);
  // Shorter words are variables, or keywords such as `if`.
  return (bare.match(/\b[A-Za-z_]\w{2,}/g) ?? []).every((word) => ofRequests.has(word));
}

/** The status of an answer that came at once. */
const statusOf = (outcome: HttpOutcome): number | undefined =>
  outcome.kind === 'answer' && !outcome.took ? outcome.status : undefined;

/** A run that passed. */
interface Passed {
  readonly line: string;
  readonly output: string;
  readonly asked: readonly (readonly [question: Parameters<Process['http']>, status: number | undefined])[];
}

const passed = new WeakMap<Container, Passed>();

/**
 * The program for such a check; undefined for others. Once it has passed, the simulation repeats its requests to its own container, and
 * runs it again when they get other statuses.
 */
export function requestCheck(container: Container, argv: readonly string[]): Program | undefined {
  const ofNode = nodeLine(argv);
  const code = (ofNode ? nodeCommand(argv.slice(1)) : pythonCommand(argv))?.code;
  if (code === undefined || !onlyAsks(code)) return undefined;
  const line = argv.join(' ');
  return function* (process) {
    const last = passed.get(container);
    /** The program gets these answers, so that the server hears no request twice. */
    const early: HttpOutcome[] = [];
    const isAlike = ([question, status]: Passed['asked'][number]): boolean => {
      early.push(process.http(...question));
      return statusOf(early.at(-1)!) === status;
    };
    if (last?.line === line && last.asked.every(isAlike)) {
      process.stdout(last.output);
      return 0;
    }
    passed.delete(container);
    const began = process.sim.now;
    const asked: Passed['asked'][number][] = [];
    let [output, isPlain] = ['', true];
    const http: Process['http'] = (host, port, request) => {
      const outcome = early.shift() ?? process.http(host, port, request);
      asked.push([[host, port, request], statusOf(outcome)]);
      isPlain &&= /^(?:127\.|localhost$|0\.0\.0\.0$)/.test(host) && statusOf(outcome) !== undefined;
      return outcome;
    };
    const stdout = (text: string) => {
      output += text;
      process.stdout(text);
    };
    const stderr = (text: string) => {
      isPlain &&= text === '';
      process.stderr(text);
    };
    const status = yield* finish(ofNode ?? pythonProgram(process)!, derive(process, { http, stdout, stderr }));
    if (status === 0 && isPlain && asked.length > 0 && process.sim.now === began)
      passed.set(container, { line, output, asked });
    return status;
  };
}
