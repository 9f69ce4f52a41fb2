import type { LabAddNode, LabNode } from '../../api';
import { isRefusal } from '../../client/transport';
import { notesFile } from '../../formats/paths';
import { parseSize } from '../../formats/size';
import type { HostProcess } from '../../terminal/host-process';
import { hasHostname, isOn } from '../../terminal/shell/engines';

/** The port on which the engines of docker-machine listen. */
const port = 2376;

export const machineEngineUrl = ({ Address }: LabNode): string => `tcp://${Address}:${port}`;

/** An error with docker-machine's own message. */
export class MachineError extends Error {}

export function missingMachineError(name: string): MachineError {
  return new MachineError(
    `Docker machine "${name}" does not exist. Use "docker-machine ls" to list machines. Use "docker-machine create" to add a new one.`,
  );
}

export async function machines(process: HostProcess): Promise<readonly LabNode[]> {
  try {
    return await process.engine().lab.nodes();
  } catch (error) {
    if (!isRefusal(error) || error.status !== 404) throw error;
    throw new MachineError('this engine is a real one: docker-machine knows the machines of a simulated swarm alone');
  }
}

/** Finds a machine by name, or throws. As in docker-machine, the name defaults to `default`. */
export async function machine(process: HostProcess, name?: string): Promise<LabNode> {
  const found = (await machines(process)).find((node) => hasHostname(node, name ?? 'default'));
  if (found) return found;
  throw name === undefined
    ? new MachineError('Error: No machine name(s) specified and no "default" machine exists')
    : missingMachineError(name);
}

/**
 * Finds the machine that a command acts on. A script that has created no machines expects them to exist already, so an
 * unknown one is created on demand, as for `DOCKER_HOST`.
 */
export async function usedMachine(process: HostProcess, name?: string): Promise<LabNode> {
  if (!makesOwn(process, await machines(process)))
    await process
      .engine(`tcp://${name ?? 'default'}:${port}`)
      .system.info()
      .catch(() => {});
  return machine(process, name);
}

export const machineStateText = (node: LabNode): string => (isOn(node) ? 'Running' : 'Stopped');

/** The options that a machine was created with, and its multipass state while it is off. */
interface Notes extends Pick<LabAddNode, 'cpus' | 'memoryBytes'> {
  /**
   * The driver that created the machine. Undefined for a built-in machine, whose name a script that starts without a
   * swarm may still use for a new one.
   */
  readonly driver?: string;
  /** The user that `docker-machine ssh` logs in as. */
  readonly user?: string;
  /** The engine's labels, as `NAME=VALUE`. */
  readonly labels?: readonly string[];
  /** The machine's Ubuntu version. */
  readonly release?: string;
  readonly state?: string | undefined;
}

export function notesOf({ notes }: Pick<LabNode, 'notes'>): Notes {
  const all = new URLSearchParams(notes);
  const { cpus, memoryBytes, ...texts } = Object.fromEntries(all);
  return {
    ...texts,
    labels: all.getAll('labels'),
    ...(cpus && { cpus: Number(cpus) }),
    ...(memoryBytes && { memoryBytes: Number(memoryBytes) }),
  };
}

export const isToolCreated = (node: LabNode): boolean => notesOf(node).driver !== undefined;

/** The scripts that have created a machine, even one that was since removed. Each is identified by its clock object. */
const makers = new WeakSet<object>();

const makesOwn = ({ clock }: HostProcess, all: readonly LabNode[]): boolean =>
  makers.has(clock) || all.some(isToolCreated);

/** Stores a machine's notes on its disk, so that all shells see them, even after a reload. */
export function keepNotes({ clock, engine }: HostProcess, name: string, notes: Notes): Promise<void> {
  if (notes.driver !== undefined && clock.timeout !== undefined) makers.add(clock);
  const pairs = Object.entries(notes).flatMap(([key, values]) => [values ?? []].flat().map((one) => [key, `${one}`]));
  return engine().lab.storeFiles(name, { [notesFile]: String(new URLSearchParams(pairs as [string, string][])) });
}

/**
 * Returns true for 192.168.99.x addresses below VirtualBox's range, which starts at 100. Built-in machines get these
 * when a script creates its own machines.
 */
export const isBelowVirtualBoxRange = (address: string): boolean => /^192\.168\.99\.\d\d?$/.test(address);

/**
 * Finds the machine for `inspect`. Never creates one for a script that makes its own machines, since that script is
 * checking for existence.
 */
export async function inspectedMachine(process: HostProcess, name?: string): Promise<LabNode> {
  const createsOwn = (await machines(process)).some(({ Address }) => isBelowVirtualBoxRange(Address));
  return (createsOwn ? machine : usedMachine)(process, name);
}

/** Returns the machines that list commands show: those that a shell created, and the swarm's nodes. */
export async function listedMachines(process: HostProcess): Promise<readonly LabNode[]> {
  const all = (await machines(process)).filter((node) => isToolCreated(node) || !isBelowVirtualBoxRange(node.Address));
  return makesOwn(process, all) ? all.filter((node) => isToolCreated(node) || node.ID !== undefined) : all;
}

export const isActive = ({ env }: HostProcess, node: LabNode): boolean =>
  isOn(node) && env.DOCKER_HOST === machineEngineUrl(node);

export const driverOf = (node: LabNode): string => notesOf(node).driver ?? 'simulated';

/** Parses a new machine's CPU count and memory size, ignoring invalid values. */
export function parseMachineSize(
  cpus: string | undefined,
  memory: string | undefined,
): Pick<LabAddNode, 'cpus' | 'memoryBytes'> {
  return {
    ...(/^[1-9]\d*$/.test(cpus ?? '') && { cpus: Number(cpus) }),
    ...(/^[1-9][\d.]*[mg](?:i?b)?$/i.test(memory ?? '') && { memoryBytes: parseSize(memory!) }),
  };
}

/** Returns every `NAME=VALUE` pair given for an option, whether after `=` or as the next argument. */
export function optionPairs(words: readonly string[], option: string): [name: string, value: string][] {
  const values = words.flatMap((word, index) => {
    if (word.startsWith(`${option}=`)) return [word.slice(option.length + 1)];
    return word === option && words[index + 1] !== undefined ? [words[index + 1]!] : [];
  });
  return values.map((pair) => {
    const [name = '', value = ''] = pair.split(/=(.*)/s);
    return [name, value];
  });
}
