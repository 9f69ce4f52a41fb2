import type { Command } from '../../docker';
import { parseTree } from '../../docker/tree/parse';
import { composeTree } from './tree';

/** `docker compose` as data: parsing, help and completion all come from it. */
export const composeCommand: Command = parseTree([composeTree]).commands[0]!;

/** The version that is imitated. */
export const version = '2.36.2';

/** What help tells of a command in place of its short text. */
export const longTexts: Readonly<Record<string, string>> = {
  'compose rm': 'Delete the containers that have ended\n\nTheir files are lost, except those in volumes.',
};
