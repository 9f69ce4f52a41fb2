import { setTimeout as sleep } from 'node:timers/promises';
import type { Finding } from '../diagnosis';
import { shortList } from '../diagnosis/finding';
import type { WatchedService } from '../diagnosis/wait';
import type { Message } from '../formats/message';
import { english } from '../formats/message';
import { escapeCiCommands, oneLine } from '../formats/one-line';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../simulation/engine/listeners/shell-library';
import type { Report } from '../trials/doctor/report';
import type { WaitLimits } from '../trials/doctor/wait';
import { progressOf, waitForStack } from '../trials/doctor/wait';
import { paletteOf } from './palette';
import type { SwarmLocation } from './real-swarm';
import { withSwarm } from './real-swarm';

/** Runs `swarmscope doctor --wait`, and prints its progress to stderr. */
export function waitWithProgress(place: SwarmLocation, stack: string, limits: WaitLimits): Promise<Report> {
  const began = performance.now();
  const seconds = () => `${Math.round((performance.now() - began) / 1_000)}s`;
  const progress = process.stderr.isTTY ? statusLine(seconds) : changeLog(seconds);
  const clock = { now: () => performance.now(), sleep };
  const print = (line: string) =>
    process.stderr.write((process.stderr.isTTY ? '\r\x1b[K' : '') + escapeCiCommands(`${line}\n`));
  const hint = (text: Message) => print(oneLine(english(text)));
  const crash = ({ message, evidence }: Finding) => {
    print(`${seconds().padStart(5)}  ${paletteOf(process.stderr).bad('✗')} ${oneLine(english(message))}`);
    for (const fact of evidence) print(`         ${oneLine(english(fact))}`);
  };

  useShellLibrary();
  return withSwarm(place, (client) =>
    waitForStack(client, stack, { ...limits, clock, progress, hint, crash, host: nodeTimers }),
  );
}

type PollResult = readonly WatchedService[] | Message;

const lineOf = ({ service, state }: WatchedService): string => `${service.Spec.Name}: ${english(progressOf(state))}`;

/** Shows progress on a terminal as a single line, cut so that it doesn't wrap. */
const statusLine = (seconds: () => string) => (look: PollResult) => {
  const open = 'text' in look ? [] : look.filter(({ state }) => state.kind !== 'well');
  const text =
    'text' in look
      ? english(look)
      : `${look.length - open.length}/${look.length} well  ${shortList(open.map(lineOf), 3)}`;
  process.stderr.write(`\r\x1b[K${oneLine(`${seconds()}  ${text}`).slice(0, (process.stderr.columns || 80) - 1)}`);
};

/** Shows progress in a log, with one line for each change. */
function changeLog(seconds: () => string): (look: PollResult) => void {
  let shown = new Set<string>();
  return (look) => {
    const lines = 'text' in look ? [english(look)] : look.map(lineOf);
    for (const line of lines)
      if (!shown.has(line)) process.stderr.write(escapeCiCommands(`${seconds().padStart(5)}  ${oneLine(line)}\n`));
    shown = new Set(lines);
  };
}
