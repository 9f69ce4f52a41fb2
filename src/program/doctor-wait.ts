import { setTimeout as sleep } from 'node:timers/promises';
import type { Service } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { WaitSettings } from '../deploy/wait';
import { awaitStack } from '../deploy/wait';
import type { SwarmProblem } from '../diagnosis';
import { withoutPrivateData } from '../diagnosis/passed-on';
import type { WatchedService } from '../diagnosis/wait';
import { isCrash } from '../diagnosis/wait';
import type { Message } from '../formats/message';
import { english } from '../formats/message';
import { escapeCiCommands, oneLine } from '../formats/one-line';
import { withTimeout } from '../observation/requests';
import { shortList } from '../observation/swarm-problem';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { JudgedSwarm } from '../trials/doctor/judged';
import { progressOf } from '../trials/doctor/wait';
import { paletteOf } from './palette';
import type { OutputValues } from './passed-on';
import { isPassedOn } from './passed-on';

/** In milliseconds. */
const listTimeout = 5_000;

export const waitClock = { now: () => performance.now(), sleep: (milliseconds: number) => sleep(milliseconds) };

interface WaitOptions
  extends Omit<WaitSettings, 'clock' | 'progress' | 'hint' | 'crash' | 'alarm' | 'host' | 'siteWatch'> {
  /** With `brief`, a log gets only crashes, and a line now and then. */
  readonly progressDetail: 'all' | 'brief' | 'none';
}

/** Waits for a stack, and prints the progress to stderr. The result has only what stdout may show. */
export async function waitWithProgress(
  client: EngineClient,
  stack: string,
  values: OutputValues,
  urls: readonly URL[],
  { progressDetail, ...settings }: WaitOptions,
): Promise<JudgedSwarm> {
  const began = performance.now();
  const seconds = () => `${Math.round((performance.now() - began) / 1_000)}s`;
  const logs = { all: changeLog(seconds), brief: briefLog(stack, began), none: () => {} };
  const showProgress = process.stderr.isTTY && progressDetail !== 'none' ? statusLine(seconds) : logs[progressDetail];
  const print = (line: string) =>
    process.stderr.write((process.stderr.isTTY ? '\r\x1b[K' : '') + escapeCiCommands(`${line}\n`));

  // A text may quote any version of a service that the wait has seen.
  const versions = new Map<string, Service>();
  const remember = (services: readonly Service[] = []) => {
    for (const service of services) versions.set(`${service.ID} ${service.Version.Index}`, service);
  };
  const toShown = <Result>(result: Result, isPublic: boolean) =>
    isPublic ? withoutPrivateData(result, { services: [...versions.values()] }) : result;
  const isProgressPassedOn = isPassedOn({ ...values, format: 'text' }, process.stderr);

  const hint = (text: Message) => print(oneLine(english(text)));
  const progress = (look: PollResult) => {
    if (!('text' in look)) remember(look.map(({ service }) => service));
    showProgress(look);
  };
  const crash = (problem: SwarmProblem) => {
    const { message, evidence } = toShown(problem, isProgressPassedOn);
    print(`${seconds().padStart(5)}  ${paletteOf(process.stderr).bad('✗')} ${oneLine(english(message))}`);
    for (const fact of evidence) print(`         ${oneLine(english(fact))}`);
  };

  const alarm = (text: Message) =>
    print(`${seconds().padStart(5)}  ${paletteOf(process.stderr).bad('✗')} ${oneLine(english(text))}`);

  useShellLibrary();
  remember(settings.before?.services);
  remember(await withTimeout(listTimeout, () => client.services.list()).catch(() => undefined));

  const dialogs = { progress, crash, alarm, ...(progressDetail === 'all' && { hint }) };
  const judged = await awaitStack(client, stack, { ...settings, ...dialogs, clock: waitClock, host: nodeTimers, urls });
  return toShown(judged, isPassedOn(values));
}

type PollResult = readonly WatchedService[] | Message;

const lineOf = ({ service, state }: WatchedService): string => `${service.Spec.Name}: ${english(progressOf(state))}`;

/** Shows progress on a terminal as a single line, cut so that it doesn't wrap. */
const statusLine = (seconds: () => string) => (look: PollResult) => {
  const text = oneLine(`${seconds()}  ${summarize(look)}`);
  process.stderr.write(`\r\x1b[K${text.slice(0, (process.stderr.columns || 80) - 1)}`);
};

function summarize(look: PollResult): string {
  if ('text' in look) return english(look);

  const open = look.filter(({ state }) => state.kind !== 'well');
  return `${look.length - open.length}/${look.length} well  ${shortList(open.map(lineOf), 3)}`;
}

/** In milliseconds. Some CI services end a job that prints nothing for ten minutes. */
const briefPause = 120_000;

function briefLog(stack: string, began: number): (look: PollResult) => void {
  let shownAt = began;
  return (look) => {
    if (performance.now() - shownAt < briefPause) return;

    shownAt = performance.now();
    process.stderr.write(escapeCiCommands(`${oneLine(`Still waiting for ${stack}: ${summarize(look)}`)}\n`));
  };
}

/** Shows progress in a log, with one line for each change. A service that has crashed gets its next line when it is well. */
function changeLog(seconds: () => string): (look: PollResult) => void {
  const shown = new Map<string, string>();
  const crashing = new Set<string>();

  function print(key: string, line: string): void {
    if (shown.get(key) !== line) process.stderr.write(escapeCiCommands(`${seconds().padStart(5)}  ${oneLine(line)}\n`));
    shown.set(key, line);
  }

  return (look) => {
    if ('text' in look) return print('', english(look));

    for (const entry of look) {
      const { service, state } = entry;
      if (state.kind === 'well') crashing.delete(service.ID);
      else if (state.problems.some((problem) => isCrash(problem) && problem.level !== 'note')) crashing.add(service.ID);

      if (!crashing.has(service.ID)) print(service.ID, lineOf(entry));
    }
  };
}
