import type { LabCut, LabNode, LabPacketLimit } from '../../api';
import { cardFiles } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { startMark } from '../../formats/paths';
import { settingsFile, startedWith } from '../../simulation/daemon/engine-settings';
import type { Micros } from '../../simulation/runtime';
import type { Process } from '../../simulation/unix';
import type { Outside } from '../../simulation/unix/outside';
import type { Run } from '../../simulation/unix/run-command';
import { isCalled, isSimulated } from '../shell/engines';
import type { ShellGuesses } from '../shell/guesses';
import type { ShellMachine } from '../shell/machine';
import { waitFor } from '../shell/wait-for';
import { bringOver } from './disks';
import { keep } from './login';

/** Programs of the shell itself get this as `outside`: they also change the machine that they run on. */
export interface ShellOutside extends Outside {
  client(process: Process): EngineClient;
  readonly guesses: ShellGuesses;
  /** A command has stopped, started or cut off a machine, or has given a container a signal. */
  disturbed(what: 'machine' | 'container'): void;
  /** The times at which machines are back from a reboot. Absent for a person and for a page, who wait for the machine. */
  readonly boots?: Map<string, Micros>;
  /** The machine on which the first of the logins began that lead to a process. */
  readonly loginFrom?: string;
  /** The engine at the present, and the wall's timers: a person's login watches its machine with them. */
  readonly watching: Pick<ShellMachine, 'timers'> & { engine(): EngineClient };
  /** In a person's login: hears that a command switches a machine off. The command calls the result when it is done. */
  switching?(machine: string): (() => void) | undefined;
}

export const outsideOf = ({ outside }: Process) => outside as ShellOutside;
export const labOf = (process: Process) => outsideOf(process).client(process).lab;

/** The simulated machine that a process runs on; undefined beside a real engine. */
export function* ownMachine(process: Process): Run<LabNode | undefined> {
  const find = async () =>
    (await isSimulated(outsideOf(process).client(process)))
      ? (await labOf(process).nodes()).find((node) => isCalled(node, process.hostname))
      : undefined;
  return yield* waitFor(find().catch(() => undefined));
}

/** Ends the machine's engine, and starts it, in this order. It finds the files that were written so far. */
export function* switchEngine(process: Process, steps: readonly ('stopped' | 'killed' | 'on')[]): Run<void> {
  const [lab, node] = [labOf(process), process.hostname];
  const settings = process.fs.read(settingsFile);
  if (settings !== undefined && steps.includes('on')) yield* waitFor(lab.storeFiles(node, { [startedWith]: settings }));
  if (steps.includes('on')) process.fs.write(startMark('docker'), `${process.sim.now}`);
  yield* keep(process, node);
  for (const engine of steps)
    yield* waitFor<unknown>(
      engine === 'on' ? lab.power(node, 'on') : lab.addFault({ kind: 'node down', node, engine }),
    );
  // A manager that stops leaves its log of raft on the disk.
  yield* keep(process, node);
  yield* bringOver(process);
  outsideOf(process).disturbed('machine');
}

/** With `largest`, it stops only larger packets. */
export type Cut = Pick<LabCut, 'plane' | 'from' | 'port' | 'lasts'> & Partial<Pick<LabPacketLimit, 'largest' | 'way'>>;

/** The cuts that a program of the machine has made. */
export function* cutsBy(process: Process, by: string): Run<readonly (Cut & { readonly id: string })[]> {
  const faults = yield* waitFor(labOf(process).faults());
  return faults.flatMap((one) => ('by' in one && one.node === process.hostname && one.by === by ? [one] : []));
}

/** The IDs of the faults that take IPVS from the machine. */
export function* ipvsFaults(process: Process): Run<readonly string[]> {
  const { Hostname } = (yield* ownMachine(process)) ?? {};
  const faults = Hostname ? yield* waitFor(labOf(process).faults()) : [];
  return faults.flatMap((fault) => (fault.kind === 'no ipvs' && fault.node === Hostname ? fault.id : []));
}

/** Puts other cuts in their place. */
export function* setCuts(process: Process, by: string, wanted: readonly Cut[]): Run<void> {
  if (!(yield* ownMachine(process))) return;
  const before = yield* cutsBy(process, by);
  const textOf = (cuts: readonly Cut[]) =>
    cuts.map(({ plane, from, port, largest, way }) => [plane, from, port, largest, way].join(' ')).join();
  if (textOf(before) === textOf(wanted)) return;
  // The new ones come first, so that no packet gets through in between.
  for (const { largest, ...cut } of wanted) {
    const kind = largest ? ({ kind: 'large packets', largest } as const) : ({ kind: 'cut' } as const);
    yield* waitFor(labOf(process).addFault({ ...kind, node: process.hostname, by, ...cut }));
  }
  for (const { id } of before) yield* waitFor(labOf(process).removeFault(id));
  outsideOf(process).disturbed('machine');
}

/** Takes the machine's own interface down or up. */
export function* setLink(process: Process, isUp: boolean): Run {
  yield* setCuts(process, 'ip', isUp ? [] : [{}]);
  return 0;
}

/** Changes a setting of the machine's network card. */
export function* setCard(process: Process, setting: keyof typeof cardFiles, value: string): Run {
  process.fs.write(cardFiles[setting], value);
  yield* keep(process, process.hostname);
  return 0;
}
