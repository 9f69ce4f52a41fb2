import type { Command } from './command';

/** The command as it is typed, without what follows: `docker service create`. */
export function commandLine({ path }: Command): string {
  return path === '' ? 'docker' : `docker ${path}`;
}

/** With what follows: `docker service create [OPTIONS] IMAGE [COMMAND] [ARG...]`. */
export function usageLine(command: Command): string {
  return command.usage === '' ? commandLine(command) : `${commandLine(command)} ${command.usage}`;
}
