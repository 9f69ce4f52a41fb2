// Pages take docker-machine and multipass for empty at first. At a prompt their lists have the machines of the user's own swarm, too.

import type { LabNode } from '../../api';
import type { HostProcess, HostProgram } from '../host-process';
import { withoutGlobals } from '../machine/commands';
import { driverOf, isMade } from '../machine/machines';
import { isCalled } from '../shell/engines';
import type { ShellMachine } from '../shell/machine';
import { dimmed, onOwnMachine } from './docker-hints';

/** The tools, and the words with which each removes machines for good. */
const removals = { 'docker-machine': 'rm -f', multipass: 'delete --purge' };
type Tool = keyof typeof removals;

/** A part of a line that may choose machines for a tear-down: a list, a removal, a loop's head or a variable. */
const choosesMachines =
  /\b(?:docker-machine|multipass)\s+(?:-\S+\s+)*(?:delete|info|kill|list|ls|rm|stop|suspend)\b|\bfor\s+\w+\s+in\b|^\s*\w+=/;

/** A hint names so many machines. */
const mostNamed = 10;

/** The number of an address among those that VirtualBox gives in order, or NaN. */
const numberOf = ({ Address }: LabNode): number => Number(/^192\.168\.99\.([12]\d\d)$/.exec(Address)?.[1]);

/** Keeps a page's tear-down away from the machines that no tool has made, and says where they are in a page's way. */
export class BuiltInMachines {
  readonly #machine: ShellMachine;
  /** The words with which the command at the prompt chooses machines. */
  #typed: readonly string[] = [];
  /** A program has read a list of machines, so names that weren't typed may come from there. */
  #isListed = false;
  #mayKeepList = false;
  /** The kinds of hints that the command at the prompt has got: a loop gets each once. */
  readonly #said = new Set<string>();
  #knowsAddresses = false;

  constructor(machine: ShellMachine) {
    this.#machine = machine;
  }

  /** Hears of each command at the prompt before it runs. */
  begin(command: string): void {
    const parts = command.replaceAll('\\\n', '').split(/[;\n]|&&|\|\|/);
    this.#typed = parts.flatMap((part) => (choosesMachines.test(part) ? part.split(/[^\w.-]+/) : []));
    // A variable may still hold an earlier list.
    this.#isListed &&= this.#mayKeepList && command.includes('$');
    this.#mayKeepList = this.#isListed || /=["(]*(?:\$\(|`)|\b(?:mapfile|readarray)\b/.test(command);
    this.#said.clear();
  }

  /** The tools as a terminal runs them. */
  programs(): Record<string, HostProgram> {
    const tools = (Object.keys(removals) as Tool[]).filter((tool) => this.#machine.programs[tool]);
    return Object.fromEntries(tools.map((tool) => [tool, (process) => this.#run(tool, process)]));
  }

  async #run(tool: Tool, process: HostProcess): Promise<number> {
    const run = (args = process.args) => this.#machine.programs[tool]!({ ...process, args });
    const [command = '', ...words] = withoutGlobals(process.args);
    if (/^(?:info|list|ls)$/.test(command) && !process.stdout.isTerminal) this.#isListed = true;
    if (process.isReal || !/^(?:create|delete|kill|launch|purge|rm|stop|suspend)$/.test(command)) return run();
    // The tool itself reports an engine that has no machines.
    const nodes = async () => process.engine().lab.nodes();
    const before = await nodes().catch(() => undefined);
    if (!before) return run();
    if (command === 'create' || command === 'launch') {
      const status = await run();
      if (status !== 0) this.#onName(tool, process, before);
      else if (command === 'create') this.#onAddress(process, before, await nodes());
      return status;
    }
    const left = this.#spare(tool, process, command, words, before);
    const status = left ? await run([command, ...left]) : 0;
    const { hostname } = this.#machine;
    const hasOwn = (all: readonly LabNode[]) => all.some((node) => isCalled(node, hostname));
    if (hasOwn(before) && !hasOwn(await nodes())) this.#say(process, 'own', onOwnMachine([], hostname));
    return status;
  }

  /** Takes the built-in machines out of `--all`, and out of names from a list. Gives undefined when no machine is left. */
  #spare(tool: Tool, process: HostProcess, command: string, words: readonly string[], all: readonly LabNode[]) {
    const builtIn = all.filter((node) => !isMade(node));
    const isAll = tool === 'multipass' && command !== 'purge' && words.includes('--all');
    // A loop that stops machines, where a tool has made none, is a drill for the built-in swarm.
    const isSweep = this.#isListed && (/^(?:delete|rm)$/.test(command) || all.some(isMade));
    const isSpared = (word: string) => !this.#typed.includes(word) && builtIn.some((node) => isCalled(node, word));
    const spared = isAll ? builtIn[0]?.Hostname : isSweep ? words.find(isSpared) : undefined;
    if (spared === undefined) return words;
    const way = `To ${command === 'rm' ? 'remove' : command} one, type its name: ${tool} ${command} NAME`;
    this.#say(process, 'spared', [`The built-in machines, such as ${spared}, stay as they are. ${way}`]);
    const launched = all.filter((node) => driverOf(node) === 'multipass').map(({ Hostname }) => Hostname);
    const left = words.flatMap((word) => (isAll && word === '--all' ? launched : isSpared(word) ? [] : word));
    return left.some((word) => all.some((node) => isCalled(node, word))) ? left : undefined;
  }

  /** Explains a refusal to make a machine with the name of a built-in one. */
  #onName(tool: Tool, process: HostProcess, all: readonly LabNode[]): void {
    // docker-machine takes over a machine that is in no swarm.
    const names = all.flatMap((node) => (!isMade(node) && (tool === 'multipass' || node.ID) ? node.Hostname : []));
    const name = process.args.flatMap((word) => word.split('=')).find((word) => names.includes(word));
    if (name === undefined) return;
    this.#say(process, 'name', [
      `${name} is a built-in machine. Choose another name, or run the script outside of this terminal: swarmscope sh FILE`,
      `To free the names here, give up the built-in swarm: ${tool} ${removals[tool]} ${names.slice(0, mostNamed).join(' ')}`,
    ]);
  }

  /** Says once that a new machine doesn't have the address that it has on a page. */
  #onAddress(process: HostProcess, before: readonly LabNode[], after: readonly LabNode[]): void {
    const made = after.find(({ Hostname }) => !before.some((node) => node.Hostname === Hostname));
    if (!made?.hasNat || this.#knowsAddresses) return;
    const passed = before.find((node) => !isMade(node) && numberOf(node) < numberOf(made));
    if (!passed) return;
    this.#knowsAddresses = this.#say(process, 'address', [
      `${made.Hostname} has ${made.Address}, as ${passed.Address} belongs to the built-in ${passed.Hostname}. In place of a page's address, type: $(docker-machine ip NAME)`,
    ]);
  }

  /** Returns whether the hint was shown. */
  #say({ stderr }: HostProcess, kind: string, notes: readonly string[]): boolean {
    if (!stderr.isTerminal || this.#said.has(kind)) return false;
    this.#said.add(kind);
    stderr.write(dimmed(notes));
    return true;
  }
}
