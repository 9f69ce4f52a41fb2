import type { LabCut, LabNode, LabPacketLimit } from '../../api';
import { cardFiles } from '../../api';
import { startMark } from '../../formats/paths';
import { activeSettingsFile, settingsFile } from '../../simulation/daemon/engine-settings';
import type { Process } from '../../simulation/unix';
import type { Run } from '../../simulation/unix/run-command';
import { hasHostname, isSimulated } from '../../terminal/shell/engines';
import { syncLoginFiles } from '../../terminal/shell/login-disks';
import type { ShellOutside } from '../../terminal/shell/outside';
import { waitFor } from '../../terminal/shell/wait-for';
import { storeWrittenFiles } from './login';

export const outsideOf = ({ outside }: Process) => outside as ShellOutside;
export const labOf = (process: Process) => outsideOf(process).client(process).lab;

/** Returns the simulated machine that a process runs on, or undefined with a real engine. */
export function* ownMachine(process: Process): Run<LabNode | undefined> {
  const find = async () =>
    (await isSimulated(outsideOf(process).client(process)))
      ? (await labOf(process).nodes()).find((node) => hasHostname(node, process.hostname))
      : undefined;
  return yield* waitFor(find().catch(() => undefined));
}

/**
 * Stops, kills or starts the machine's engine, in the order of `steps`. Files written so far are saved first, so that
 * the engine sees them.
 */
export function* switchEngine(process: Process, steps: readonly ('stopped' | 'killed' | 'on')[]): Run<void> {
  const [lab, node] = [labOf(process), process.hostname];
  const settings = process.fs.read(settingsFile);
  if (settings !== undefined && steps.includes('on'))
    yield* waitFor(lab.storeFiles(node, { [activeSettingsFile]: settings }));
  if (steps.includes('on')) process.fs.write(startMark('docker'), `${process.sim.now}`);
  yield* storeWrittenFiles(process, node);
  for (const engine of steps)
    yield* waitFor<unknown>(
      engine === 'on' ? lab.power(node, 'on') : lab.addFault({ kind: 'node down', node, engine }),
    );
  // Sync the files again, since a manager writes its Raft log to disk when it stops.
  yield* storeWrittenFiles(process, node);
  yield* syncLoginFiles(process);
  outsideOf(process).disturbed('machine');
}

/** A network cut that a machine's program makes. With `largest`, it drops only packets above that size. */
export type Cut = Pick<LabCut, 'plane' | 'from' | 'port' | 'lasts'> & Partial<Pick<LabPacketLimit, 'largest' | 'way'>>;

/** Returns the network cuts that the program `by` has made on this machine. */
export function* cutsBy(process: Process, by: string): Run<readonly (Cut & { readonly id: string })[]> {
  const faults = yield* waitFor(labOf(process).faults());
  return faults.flatMap((one) => ('by' in one && one.node === process.hostname && one.by === by ? [one] : []));
}

/** Returns the IDs of the faults that disable IPVS on this machine. */
export function* ipvsFaults(process: Process): Run<readonly string[]> {
  const { Hostname } = (yield* ownMachine(process)) ?? {};
  const faults = Hostname ? yield* waitFor(labOf(process).faults()) : [];
  return faults.flatMap((fault) => (fault.kind === 'no ipvs' && fault.node === Hostname ? fault.id : []));
}

/** Replaces the network cuts that the program `by` has made on this machine. */
export function* setCuts(process: Process, by: string, wanted: readonly Cut[]): Run<void> {
  if (!(yield* ownMachine(process))) return;
  const before = yield* cutsBy(process, by);
  const textOf = (cuts: readonly Cut[]) =>
    cuts.map(({ plane, from, port, largest, way }) => [plane, from, port, largest, way].join(' ')).join();
  if (textOf(before) === textOf(wanted)) return;
  // Add the new cuts before removing the old ones, so that no packet gets through in between.
  for (const { largest, ...cut } of wanted) {
    const kind = largest ? ({ kind: 'large packets', largest } as const) : ({ kind: 'cut' } as const);
    yield* waitFor(labOf(process).addFault({ ...kind, node: process.hostname, by, ...cut }));
  }
  for (const { id } of before) yield* waitFor(labOf(process).removeFault(id));
  outsideOf(process).disturbed('machine');
}

/** Brings the machine's network interface up or down. */
export function* setLink(process: Process, isUp: boolean): Run {
  yield* setCuts(process, 'ip', isUp ? [] : [{}]);
  return 0;
}

/** Changes a setting of the machine's network card. */
export function* setCard(process: Process, setting: keyof typeof cardFiles, value: string): Run {
  process.fs.write(cardFiles[setting], value);
  yield* storeWrittenFiles(process, process.hostname);
  return 0;
}
