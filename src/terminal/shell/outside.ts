import type { EngineClient } from '../../client/engine-client';
import type { Micros } from '../../simulation/runtime';
import type { Process } from '../../simulation/unix';
import type { Outside } from '../../simulation/unix/outside';
import type { ShellGuesses } from './guesses';
import type { ShellMachine } from './machine';

/** The `outside` of the shell's own programs, extended so that they can also change the machine that they run on. */
export interface ShellOutside extends Outside {
  client(process: Process): EngineClient;
  readonly guesses: ShellGuesses;
  /** Called when a command has stopped, started or cut off a machine, or has signalled a container. */
  disturbed(what: 'machine' | 'container'): void;
  /**
   * The time at which each rebooting machine is back. Undefined for interactive shells and tutorials, which wait for
   * the reboot.
   */
  readonly boots?: Map<string, Micros>;
  /** The machine on which the chain of logins that leads to this process began. */
  readonly loginFrom?: string;
  /**
   * The engine (always in its present state) and the wall-clock timers that an interactive login uses to watch its
   * machine.
   */
  readonly watching: Pick<ShellMachine, 'timers'> & { engine(): EngineClient };
  /**
   * Called in an interactive login when a command is about to power a machine off. The command calls the returned
   * function when it is done.
   */
  switching?(machine: string): (() => void) | undefined;
}
