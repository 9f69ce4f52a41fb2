import { terminated } from '../host-process';
import type { Command } from './command';
import { commandLine, usageLine } from './usage';

/** Exit status of a program that Ctrl-C ended. */
export const interrupted = 130;

/** Exit status of docker's own commands after a signal. Compose has one for all signals. */
export const stoppedBy = (signal: AbortSignal): number => (signal.reason === terminated ? 143 : interrupted);

/** Ends the command with a message on stderr (none when it is empty) and an exit status. */
export class CliError extends Error {
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}

/** A command line that cannot be understood. */
export function flagError(command: Command, message: string): CliError {
  return new CliError(withUsage(command, message, 'Run'), 125);
}

function withUsage(command: Command, message: string, verb: string): string {
  return `${message}\n\nUsage:  ${usageLine(command)}\n\n${verb} '${commandLine(command)} --help' for more information`;
}

/** Throws when there are too few or too many operands. */
export function checkOperands(command: Command, operands: readonly string[]): void {
  const { least, most } = command.operands;
  const count = operands.length;
  if (count >= least && count <= most) return;
  const name = `'${commandLine(command)}'`;
  const many = (number: number) => `${number} argument${number === 1 ? '' : 's'}`;
  if (most === 0) throw new CliError(withUsage(command, `docker: ${name} accepts no arguments`, 'Run'));
  if (least === most) throw new CliError(withUsage(command, `docker: ${name} requires ${many(least)}`, 'Run'));
  // The real command has these slips: `See` for `Run`, and `SRun`.
  if (most === Infinity)
    throw new CliError(withUsage(command, `docker: ${name} requires at least ${many(least)}`, 'See'));
  if (least === 0) throw new CliError(withUsage(command, `docker: ${name} requires at most ${many(most)}`, 'SRun'));
  throw new CliError(withUsage(command, `docker: ${name} requires at least ${least} and at most ${many(most)}`, 'Run'));
}

/** A group was asked for something that it does not have. */
export function unknownCommand(group: Command, name: string): CliError {
  const message = `docker: unknown command: ${commandLine(group)} ${name}`;
  if (group.path === '') return new CliError(`${message}\n\nRun 'docker --help' for more information`);
  return new CliError(withUsage(group, message, 'Run'));
}
