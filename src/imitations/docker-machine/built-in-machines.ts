// Tutorials assume that docker-machine and multipass start with no machines. At a prompt, both also list the machines
// of the user's swarm.

import type { LabNode } from '../../api';
import type { HostProcess, HostProgram } from '../../terminal/host-process';
import { dimmed, ownMachineHints } from '../../terminal/session/docker-hints';
import { hasHostname } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import { withoutGlobals } from './commands';
import { driverOf, isToolCreated } from './machines';

/** The arguments with which each tool removes machines permanently. */
const removals = { 'docker-machine': 'rm -f', multipass: 'delete --purge' };
type Tool = keyof typeof removals;

/** Matches a command that may select machines for a teardown: a listing, a removal, a `for` loop or an assignment. */
const choosesMachines =
  /\b(?:docker-machine|multipass)\s+(?:-\S+\s+)*(?:delete|info|kill|list|ls|rm|stop|suspend)\b|\bfor\s+\w+\s+in\b|^\s*\w+=/;

/** The maximum number of machines that a hint names. */
const mostNamed = 10;

/** Returns the last byte of a machine's address if it is in the range that VirtualBox assigns in order, or else NaN. */
const numberOf = ({ Address }: LabNode): number => Number(/^192\.168\.99\.([12]\d\d)$/.exec(Address)?.[1]);

/**
 * Protects the built-in machines from a tutorial's teardown commands, and prints hints when they get in a tutorial's
 * way.
 */
export class BuiltInMachines {
  readonly #machine: ShellMachine;
  /** The words in the typed command that may name machines explicitly. */
  #typed: readonly string[] = [];
  /** True if a program has read a list of machines, so that names that weren't typed may come from that list. */
  #isListed = false;
  #mayKeepList = false;
  /** The kinds of hint already shown for the current command, so that a loop shows each only once. */
  readonly #said = new Set<string>();
  #knowsAddresses = false;

  constructor(machine: ShellMachine) {
    this.#machine = machine;
  }

  /** Records each command typed at the prompt, before it runs. */
  begin(command: string): void {
    const parts = command.replaceAll('\\\n', '').split(/[;\n]|&&|\|\|/);
    this.#typed = parts.flatMap((part) => (choosesMachines.test(part) ? part.split(/[^\w.-]+/) : []));
    // Keep `#isListed` only if this command may use a variable that holds an earlier list of machines.
    this.#isListed &&= this.#mayKeepList && command.includes('$');
    this.#mayKeepList = this.#isListed || /=["(]*(?:\$\(|`)|\b(?:mapfile|readarray)\b/.test(command);
    this.#said.clear();
  }

  /** Returns the wrapped `docker-machine` and `multipass` that a terminal runs. */
  programs(): Record<string, HostProgram> {
    const tools = (Object.keys(removals) as Tool[]).filter((tool) => this.#machine.programs[tool]);
    return Object.fromEntries(tools.map((tool) => [tool, (process) => this.#run(tool, process)]));
  }

  async #run(tool: Tool, process: HostProcess): Promise<number> {
    const run = (args = process.args) => this.#machine.programs[tool]!({ ...process, args });
    const [command = '', ...words] = withoutGlobals(process.args);
    if (/^(?:info|list|ls)$/.test(command) && !process.stdout.isTerminal) this.#isListed = true;
    if (process.isReal || !/^(?:create|delete|kill|launch|purge|rm|stop|suspend)$/.test(command)) return run();
    // If the engine can't list machines, let the tool report that itself.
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
    const hasOwn = (all: readonly LabNode[]) => all.some((node) => hasHostname(node, hostname));
    if (hasOwn(before) && !hasOwn(await nodes())) this.#say(process, 'own', ownMachineHints([], hostname));
    return status;
  }

  /**
   * Returns a teardown command's arguments without the built-in machines that `--all` or a listing selected. Returns
   * undefined if no machine is left.
   */
  #spare(tool: Tool, process: HostProcess, command: string, words: readonly string[], all: readonly LabNode[]) {
    const builtIn = all.filter((node) => !isToolCreated(node));
    const isAll = tool === 'multipass' && command !== 'purge' && words.includes('--all');
    // Allow a loop to stop built-in machines if the user has created none: it is then a deliberate failure test, not a
    // teardown.
    const isSweep = this.#isListed && (/^(?:delete|rm)$/.test(command) || all.some(isToolCreated));
    const isSpared = (word: string) => !this.#typed.includes(word) && builtIn.some((node) => hasHostname(node, word));
    const spared = isAll ? builtIn[0]?.Hostname : isSweep ? words.find(isSpared) : undefined;
    if (spared === undefined) return words;
    const way = `To ${command === 'rm' ? 'remove' : command} one, type its name: ${tool} ${command} NAME`;
    this.#say(process, 'spared', [`The built-in machines, such as ${spared}, stay as they are. ${way}`]);
    const launched = all.filter((node) => driverOf(node) === 'multipass').map(({ Hostname }) => Hostname);
    const left = words.flatMap((word) => (isAll && word === '--all' ? launched : isSpared(word) ? [] : word));
    return left.some((word) => all.some((node) => hasHostname(node, word))) ? left : undefined;
  }

  /** Prints a hint when creating a machine failed because a built-in machine has that name. */
  #onName(tool: Tool, process: HostProcess, all: readonly LabNode[]): void {
    // docker-machine adopts a machine that isn't in a swarm, so its name doesn't conflict.
    const names = all.flatMap((node) =>
      !isToolCreated(node) && (tool === 'multipass' || node.ID) ? node.Hostname : [],
    );
    const name = process.args.flatMap((word) => word.split('=')).find((word) => names.includes(word));
    if (name === undefined) return;
    this.#say(process, 'name', [
      `${name} is a built-in machine. Choose another name.`,
      `To free the names here, give up the built-in swarm: ${tool} ${removals[tool]} ${names.slice(0, mostNamed).join(' ')}`,
    ]);
  }

  /** Prints a hint, once, that a new machine's address differs from the one in the tutorial. */
  #onAddress(process: HostProcess, before: readonly LabNode[], after: readonly LabNode[]): void {
    const made = after.find(({ Hostname }) => !before.some((node) => node.Hostname === Hostname));
    if (!made?.hasNat || this.#knowsAddresses) return;
    const passed = before.find((node) => !isToolCreated(node) && numberOf(node) < numberOf(made));
    if (!passed) return;
    this.#knowsAddresses = this.#say(process, 'address', [
      `${made.Hostname} has ${made.Address}, as ${passed.Address} belongs to the built-in ${passed.Hostname}. In place of a page's address, type: $(docker-machine ip NAME)`,
    ]);
  }

  /** Prints a hint on a terminal, at most once per kind and command. Returns true if it was shown. */
  #say({ stderr }: HostProcess, kind: string, notes: readonly string[]): boolean {
    if (!stderr.isTerminal || this.#said.has(kind)) return false;
    this.#said.add(kind);
    stderr.write(dimmed(notes));
    return true;
  }
}
