import * as shared from './shared';
import type { Command } from './types';

export const status = {
  summary: "Show what runs, and which nodes and services aren't well",
  readsSwarm: true,
  synopsis: '[OPTIONS] [STACK]',
  examples: {
    '--context prod': 'Show all stacks',
    '--context prod shop': 'Show the tasks of shop, with their nodes and memory',
  },
  takes: 'name',
  options: {
    ...shared.runningSwarm,
    'via-manager': shared.viaManager,
    'show-values': shared.showValues,
    format: shared.format('json'),
  },
  notes: [
    "It only reads, and runs no trial. To learn more about a problem, run doctor. The exit status is 0 however the swarm is, and 2 if it can't be read, or has no such stack.",
  ],
} as const satisfies Command;

export const logs = {
  summary: 'Print the logs of a stack or a service, in the order of time',
  readsSwarm: true,
  synopsis: '[OPTIONS] STACK | SERVICE',
  examples: {
    '--context prod shop': 'Print the logs of all tasks of shop',
    '--context prod --follow --tail 20 shop_web': 'Follow one service',
  },
  takes: 'name',
  options: {
    ...shared.runningSwarm,
    follow: { group: 'output', short: 'f', takesBoolean: true, text: 'Go on with new lines, also of new tasks' },
    since: { group: 'output', value: 'TIME', text: 'Start at this time, such as 42m or 2027-01-02T13:23:37Z' },
    tail: { group: 'output', short: 'n', value: 'N', text: 'Number of lines from the end of each task (default all)' },
    'show-values': { ...shared.showValues, text: 'Show the credentials in the lines' },
  },
  notes: [
    "It includes the tasks that have ended, while the swarm keeps them. A node that doesn't answer is named, and the others don't wait for it. The exit status is 2 if lines are missing, if the swarm can't be read, or has no such stack or service.",
  ],
} as const satisfies Command;
