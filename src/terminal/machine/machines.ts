import type { LabAddNode, LabNode } from '../../api';
import { isRefusal } from '../../client/transport';
import { notesFile } from '../../formats/paths';
import { parseSize } from '../../formats/size';
import type { HostProcess } from '../host-process';
import { isCalled, isOn } from '../shell/engines';

/** Port at which the engines of docker-machine listen. */
const port = 2376;

export const urlOf = ({ Address }: LabNode): string => `tcp://${Address}:${port}`;

/** A refusal with docker-machine's own words. */
export class MachineError extends Error {}

export function missing(name: string): MachineError {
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

/** The machine of a name; without one it is called `default`, as docker-machine has it. */
export async function machine(process: HostProcess, name?: string): Promise<LabNode> {
  const found = (await machines(process)).find((node) => isCalled(node, name ?? 'default'));
  if (found) return found;
  throw name === undefined
    ? new MachineError('Error: No machine name(s) specified and no "default" machine exists')
    : missing(name);
}

/**
 * Finds a machine for a command that works with it. A script that made no machines expects those of another one, or of its author: they
 * are met as with `DOCKER_HOST`.
 */
export async function usedMachine(process: HostProcess, name?: string): Promise<LabNode> {
  if (!makesOwn(process, await machines(process)))
    await process
      .engine(`tcp://${name ?? 'default'}:${port}`)
      .system.info()
      .catch(() => {});
  return machine(process, name);
}

export const stateOf = (node: LabNode): string => (isOn(node) ? 'Running' : 'Stopped');

/** The options that a machine was made with, and the reason why multipass has switched it off. */
interface Notes extends Pick<LabAddNode, 'cpus' | 'memoryBytes'> {
  /** Absent for the machines that are there from the beginning: a script that begins without a swarm may make them, too. */
  readonly driver?: string;
  /** The user of `docker-machine ssh`. */
  readonly user?: string;
  /** Labels of its engine, as `NAME=VALUE`. */
  readonly labels?: readonly string[];
  /** Its version of Ubuntu. */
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

export const isMade = (node: LabNode): boolean => notesOf(node).driver !== undefined;

/** The clocks of scripts that have made a machine. It may be gone by now. */
const makers = new WeakSet<object>();

const makesOwn = ({ clock }: HostProcess, all: readonly LabNode[]): boolean => makers.has(clock) || all.some(isMade);

/** Keeps notes on a machine's disk, so that all shells have them, also after a reload. */
export function keepNotes({ clock, engine }: HostProcess, name: string, notes: Notes): Promise<void> {
  if (notes.driver !== undefined && clock.timeout !== undefined) makers.add(clock);
  const pairs = Object.entries(notes).flatMap(([key, values]) => [values ?? []].flat().map((one) => [key, `${one}`]));
  return engine().lab.storeFiles(name, { [notesFile]: String(new URLSearchParams(pairs as [string, string][])) });
}

/** Whether an address is below those that VirtualBox gives: machines there stand beside a script that creates its own. */
export const isBeside = (address: string): boolean => /^192\.168\.99\.\d\d?$/.test(address);

/** Finds a machine that a script asks about. One that creates its own asks whether it has done so. */
export async function inspectedMachine(process: HostProcess, name?: string): Promise<LabNode> {
  const createsOwn = (await machines(process)).some(({ Address }) => isBeside(Address));
  return (createsOwn ? machine : usedMachine)(process, name);
}

/** Machines that lists show: those that a shell made, and those of the swarm. */
export async function listed(process: HostProcess): Promise<readonly LabNode[]> {
  const all = (await machines(process)).filter((node) => isMade(node) || !isBeside(node.Address));
  return makesOwn(process, all) ? all.filter((node) => isMade(node) || node.ID !== undefined) : all;
}

export const isActive = ({ env }: HostProcess, node: LabNode): boolean => isOn(node) && env.DOCKER_HOST === urlOf(node);

export const driverOf = (node: LabNode): string => notesOf(node).driver ?? 'simulated';

/** The processors and memory that options give a new machine, as far as they are numbers. */
export function sizeOf(cpus: string | undefined, memory: string | undefined): Pick<LabAddNode, 'cpus' | 'memoryBytes'> {
  return {
    ...(/^[1-9]\d*$/.test(cpus ?? '') && { cpus: Number(cpus) }),
    ...(/^[1-9][\d.]*[mg](?:i?b)?$/i.test(memory ?? '') && { memoryBytes: parseSize(memory!) }),
  };
}

/** Values of an option that says `NAME=VALUE`, in one word with it or in the next. */
export function pairsOf(words: readonly string[], option: string): [name: string, value: string][] {
  const values = words.flatMap((word, index) => {
    if (word.startsWith(`${option}=`)) return [word.slice(option.length + 1)];
    return word === option && words[index + 1] !== undefined ? [words[index + 1]!] : [];
  });
  return values.map((pair) => {
    const [name = '', value = ''] = pair.split(/=(.*)/s);
    return [name, value];
  });
}
