import { terminatedReason } from '../host-process';
import type { Command } from './command';
import { commandLine, usageLine } from './usage';

/** The exit code of a program that was ended by Ctrl-C. */
export const interruptedExitCode = 130;

/**
 * Returns the exit code of a docker command after a signal: 143 for SIGTERM, else 130. Compose uses one code for all
 * signals.
 */
export const exitCodeAfterSignal = (signal: AbortSignal): number =>
  signal.reason === terminatedReason ? 143 : interruptedExitCode;

/** An error that ends the command with an exit code. Its message is printed to stderr unless it is empty. */
export class CliError extends Error {
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}

/** Returns the error for an invalid flag, with the usage line and exit code 125. */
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
  // The real CLI's messages have these typos too: `See` and `SRun` in place of `Run`.
  if (most === Infinity)
    throw new CliError(withUsage(command, `docker: ${name} requires at least ${many(least)}`, 'See'));
  if (least === 0) throw new CliError(withUsage(command, `docker: ${name} requires at most ${many(most)}`, 'SRun'));
  throw new CliError(withUsage(command, `docker: ${name} requires at least ${least} and at most ${many(most)}`, 'Run'));
}

/** Returns the error for a subcommand that a command group doesn't have. */
export function unknownCommand(group: Command, name: string): CliError {
  const message = `docker: unknown command: ${commandLine(group)} ${name}`;
  if (group.path === '') return new CliError(`${message}\n\nRun 'docker --help' for more information`);
  return new CliError(withUsage(group, message, 'Run'));
}
