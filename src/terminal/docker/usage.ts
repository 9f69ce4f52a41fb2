import type { Command } from './command';

/** Returns a command's full name, such as `docker service create`. */
export function commandLine({ path }: Command): string {
  return path === '' ? 'docker' : `docker ${path}`;
}

/** Returns a command's usage line, such as `docker service create [OPTIONS] IMAGE [COMMAND] [ARG...]`. */
export function usageLine(command: Command): string {
  return command.usage === '' ? commandLine(command) : `${commandLine(command)} ${command.usage}`;
}
