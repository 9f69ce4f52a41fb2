import type { Command } from '../../../terminal/docker';
import { parseTree } from '../../../terminal/docker/tree/parse';
import { composeTree } from './tree';

/** The command tree of `docker compose`, which drives parsing, help and completion. */
export const composeCommand: Command = parseTree([composeTree]).commands[0]!;

/** The imitated version of `docker compose`. */
export const version = '2.36.2';

/** Long descriptions, which `--help` prints instead of a command's short description. */
export const longTexts: Readonly<Record<string, string>> = {
  'compose rm': 'Delete the containers that have ended\n\nTheir files are lost, except those in volumes.',
};
