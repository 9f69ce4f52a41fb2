import * as shared from './shared';
import type { Command } from './types';

export const exec = {
  summary: "Run a command in a service's task, on whichever node it runs",
  synopsis: '[OPTIONS] SERVICE[.SLOT] -- COMMAND [ARG...]',
  examples: {
    '--context prod shop_web.2 -- sh': 'Open a shell in the second task',
    '--context prod shop_db -- pg_dumpall -U postgres > dump.sql': 'Save a dump',
  },
  takes: 'name',
  options: {
    ...shared.runningSwarm,
    'via-manager': shared.viaManager,
    user: { short: 'u', value: 'USER', text: "User who runs the command (default: the container's)" },
    'no-tty': { short: 'T', text: 'Give the command no terminal, even if there is one' },
  },
  notes: [
    "Without SLOT, it takes the running task with the lowest slot. For a global service, SLOT is a node's host name or ID. It reaches another node than the manager through the Docker context that has the node's host name, or with --via-manager.",
    "Input, output and exit status are the command's own. The status is 125 if the task can't be reached, or the connection breaks.",
  ],
} as const satisfies Command;
