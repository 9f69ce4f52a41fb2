// Caches health checks that start an interpreter only to send a request, such as `python -c
// "urllib.request.urlopen(...)"`. Starting an interpreter is slow.

import type { Container } from '../../../../simulation/daemon/containers/container';
import type { HttpOutcome, Process, Program } from '../../../../simulation/unix';
import { derive, finish } from '../../../../simulation/unix/run-command';
import { nodeCommand } from '../node/command';
import { nodeLine } from '../node/node';
import { pythonCommand, pythonProgram } from '../python/python';

/** The identifiers allowed in a program that only sends requests and checks the response statuses. */
const ofRequests = new Set(
  (
    'AF_INET Error Exception Request SOCK_STREAM SystemExit and assert await catch close connect connect_ex const ' +
    'create_connection else end env environ err error except exit fetch from get getcode getenv head host hostname http ' +
    'httpx import let method new path port print process raise raise_for_status req request requests require res resp ' +
    'response resume settimeout socket status statusCode status_code sys then throw timeout try url urllib urlopen with'
  ).split(' '),
);

function onlyAsks(code: string): boolean {
  // Drops string literals, except for interpolated code in braces and Node's `data` event, which reads a body.
  const bare = code.replace(/(["'`])(.*?)\1/g, (_, __, text: string) => ` ${text.match(/\{.*\}|^data$/) ?? ''} `);
  // Words of one or two letters are variables, or keywords such as `if`.
  return (bare.match(/\b[A-Za-z_]\w{2,}/g) ?? []).every((word) => ofRequests.has(word));
}

/** Returns the status of an immediate response, or undefined for any other outcome. */
const statusOf = (outcome: HttpOutcome): number | undefined =>
  outcome.kind === 'answer' && !outcome.took ? outcome.status : undefined;

/** The record of a health check run that passed. */
interface Passed {
  readonly line: string;
  readonly output: string;
  readonly asked: readonly (readonly [question: Parameters<Process['http']>, status: number | undefined])[];
}

const passed = new WeakMap<Container, Passed>();

/**
 * Returns the program for a health check that only sends requests, or undefined for other checks. After a pass, the
 * simulation just repeats the requests to the check's own container, and reruns the code when a status changes.
 */
export function requestCheck(container: Container, argv: readonly string[]): Program | undefined {
  const ofNode = nodeLine(argv);
  const code = (ofNode ? nodeCommand(argv.slice(1)) : pythonCommand(argv))?.code;
  if (code === undefined || !onlyAsks(code)) return undefined;
  const line = argv.join(' ');
  return function* (process) {
    const last = passed.get(container);
    /** If the code has to run again, it reuses these responses, so that the server gets no request twice. */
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
