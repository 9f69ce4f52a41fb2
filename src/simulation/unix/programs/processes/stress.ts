import { second } from '../../../runtime';
import { containerMemoryLimit, readsForever } from '../../memory';
import { readOptions } from '../../options';
import type { Program } from '../../process';
import { forever, sleep } from '../../process';
import { toolName } from '../../table';
import { parseSleepDuration } from '../duration';

/** The CPU and memory load that a process puts on its machine. */
export interface Load {
  readonly cpus: number;
  /** The memory in use, in bytes. */
  readonly memory: number;
}

const units: Readonly<Record<string, number>> = { b: 1, k: 1_024, m: 1_024 ** 2, g: 1_024 ** 3 };

function bytes(text: string): number {
  const [, number, unit = ''] = /^(\d+)([bkmg]?)$/i.exec(text) ?? [];
  return Number(number) * (units[unit.toLowerCase() || 'b'] ?? 1);
}

const kinds = ['cpu', 'io', 'vm', 'hdd'] as const;

function read(words: readonly string[]) {
  const options = readOptions(words, {
    flags: 'vq',
    values: 'cimdtB',
    long: { cpu: 'c', io: 'i', vm: 'm', hdd: 'd', timeout: 't', quiet: 'q', 'vm-bytes': 'B' },
  });
  const count = Object.fromEntries(kinds.map((kind, at) => [kind, Number(options.value('cimd'[at]!) ?? 0)]));
  return { options, count, memory: count.vm! * bytes(options.value('B') ?? '256M') };
}

/** Matches the commands that scripts use to keep a CPU busy. */
const spins =
  /^yes$|^cat \/dev\/(?:zero|urandom)$|^(?:ba|a)?sh -c .*\bwhile (?:true|:) ?; ?do (?:true|:) ?; ?done|^(?:python3? -c|node -e) while ?(?:\((?:true|1)\) ?(?:\{ ?\}|;)|(?:True|1): pass)$/;

const isOfLimit = (word: string): boolean => /^(?:-|\d|[A-Z]+$)/.test(word);

/** Returns the load caused by `stress`, `stress-ng` or a busy loop. Returns undefined for all other commands. */
export function loadOf([name = '', ...words]: readonly string[]): Load | undefined {
  // `timeout` runs its command within its own process, so it has that command's load.
  if (toolName(name) === 'timeout') return loadOf(words.slice(words.findIndex((word) => !isOfLimit(word))));
  if (spins.test([toolName(name), ...words].join(' ')) || readsForever(toolName(name), words))
    return { cpus: 1, memory: 0 };
  if (!/^stress(?:-ng)?$/.test(toolName(name))) return undefined;
  const { count, memory } = read(words);
  return { cpus: count.cpu! + count.vm!, memory };
}

/** `stress` and `stress-ng` put load on a machine, as in `stress --cpu 2 --vm 1 --vm-bytes 100M --timeout 10s`. */
export const stress: Program = function* (process) {
  const { argv, pid, sim, stdout } = process;
  const name = toolName(argv[0]!);
  const { options, count, memory } = read(argv.slice(1));
  const say = (kind: string, text: string): void => {
    if (!options.has('q')) stdout(`${name}: ${kind}: ${name === 'stress' ? '' : ' '}[${pid}] ${text}\n`);
  };
  const hogs = kinds.filter((kind) => name === 'stress' || count[kind]! > 0).map((kind) => `${count[kind]} ${kind}`);
  say('info', `dispatching hogs: ${hogs.join(', ')}`);
  if (name === 'stress' && memory > containerMemoryLimit(process)) {
    yield sleep(sim, second / 2);
    process.loseChild?.();
    say('FAIL', `(415) <-- worker ${pid + 5} got signal 9`);
    say('WARN', '(417) now reaping child worker processes');
    say('FAIL', '(451) failed run completed in 0s');
    return 1;
  }
  const time = parseSleepDuration(options.value('t') ?? '');
  if (time === undefined) yield forever;
  yield sleep(sim, time!);
  const took = time! / second;
  say('info', `successful run completed in ${name === 'stress' ? `${took}s` : `${took.toFixed(2)} secs`}`);
  return 0;
};
