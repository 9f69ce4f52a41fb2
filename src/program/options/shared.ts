// The options that several commands have. This folder imports little, because every command loads it.
import { defaultProfile, profileNames } from '../../api/profile';

export const runningSwarm = {
  context: {
    group: 'swarm',
    value: 'NAME',
    text: 'Docker context of a manager (default: that of swarmscope.yml, or of docker)',
  },
  host: { group: 'swarm', value: 'ADDRESS', text: 'Address of a manager: unix://, tcp://, https:// or ssh://' },
} as const;

export const viaManager = {
  group: 'swarm',
  text: "Reach the nodes that have no Docker context with the manager's SSH login, through the manager",
} as const;

export const runningOrSavedSwarm = {
  ...runningSwarm,
  cluster: { group: 'swarm', value: 'FILE', text: 'Snapshot or description of the swarm, instead of the running one' },
} as const;

export const targetSwarm = {
  cluster: { group: 'swarm', value: 'FILE', text: 'Snapshot or description of the swarm that the stack is for' },
  context: {
    group: 'swarm',
    value: 'NAME',
    text: 'Docker context of the swarm that the stack is for. The swarm is only read',
  },
  host: { group: 'swarm', value: 'ADDRESS', text: 'Address of that swarm, instead of a context' },
} as const;

export const variables = {
  group: 'stacks',
  value: 'FILE',
  text: 'File with NAME=VALUE lines for the variables in the stack files',
} as const;
export const images = {
  group: 'stacks',
  value: 'FILE',
  text: 'YAML file that describes how your images behave',
} as const;
export const showValues = { group: 'output', text: 'Show credentials and other private values' } as const;
export const showOutsideValues = {
  group: 'output',
  text: 'Show private values, and files that the stack reads from outside its repository',
} as const;
export const output = {
  group: 'output',
  short: 'o',
  value: 'FILE',
  text: 'File to write (default: the standard output)',
} as const;

export const ignore = {
  group: 'output',
  value: 'CODE',
  isRepeatable: true,
  text: 'Leave out the problems with this code, or with another code of the same cause',
} as const;

export const oneStack = {
  'compose-file': {
    group: 'stacks',
    short: 'c',
    value: 'FILE',
    isRepeatable: true,
    isFileList: true,
    text: 'File of one stack. Later ones override earlier ones, as for docker stack deploy',
  },
  stack: {
    group: 'stacks',
    value: 'NAME',
    text: 'Name of the stack. With -c, you can also give it as the last argument',
  },
  variables,
} as const;

export const engine = {
  group: 'swarm',
  value: 'VERSION',
  text: `Docker's version, such as 29 (default: that of the swarm, else ${defaultProfile})`,
} as const;

export const trial = {
  ...oneStack,
  ...targetSwarm,
  engine,
  images,
  assume: { group: 'stacks', text: 'Use example values for missing required variables and files' },
} as const;

export const newSwarm = {
  nodes: { group: 'swarm', value: 'N', text: 'Number of nodes (default 3)' },
  managers: { group: 'swarm', value: 'N', text: 'Number of managers among them (default 1)' },
  'no-init': { group: 'swarm', text: 'Start the nodes without a swarm' },
  seed: {
    group: 'swarm',
    value: 'N',
    text: 'Seed for random numbers (default 1). If you give one, passwords made in containers repeat too',
  },
  engine: {
    group: 'swarm',
    value: 'VERSION',
    text: `Docker's version; the nearest of ${profileNames.join(', ')} is simulated (default ${defaultProfile})`,
  },
  images: { ...images, group: 'swarm' },
} as const;

/** Returns the `--format` option of a command that prints text, and these other formats. */
export function format<const Others extends readonly string[]>(...others: Others) {
  return {
    group: 'output',
    value: 'FORMAT',
    choices: ['text', ...others],
    default: 'text',
    text: 'Format of the output',
  } as const;
}

export const pullRequest = {
  base: { group: 'stacks', value: 'REF', text: 'Compare with this Git revision, and report only the new problems' },
  annotate: { group: 'output', text: 'Also mark the lines of the problems in GitHub Actions' },
  matches: {
    group: 'stacks',
    value: 'LINES',
    isRepeatable: true,
    text: "Files that one glob pattern matched, one on each line. If any is a stack file, the others that aren't are skipped",
  },
} as const;

export const failOn = {
  group: 'status',
  value: 'LEVEL',
  choices: ['failure', 'harm', 'doubt', 'warning'],
  text: 'Exit with 1 for problems of this level or worse (default harm)',
} as const;

/** It has no `default`, which would override the project file. */
export const resolveImage = {
  group: 'stacks',
  value: 'WHEN',
  choices: ['always', 'changed', 'never'],
  text: 'When to resolve image digests, as for docker (default always)',
} as const;

export const verbosePlan = {
  group: 'output',
  text: 'Also show the steps of each rollout, and the details that the plan of a folder leaves out',
} as const;

export const accept = {
  group: 'status',
  value: 'CODE[:SERVICE]',
  isRepeatable: true,
  text: 'Accept the problems with this code, for one service or for all',
} as const;

export const wait = {
  timeout: { group: 'wait', value: 'DURATION', text: 'End the wait after this time (default 10m)' },
  url: {
    group: 'wait',
    value: 'URL',
    isRepeatable: true,
    text: 'Request this URL once a second during the wait, and fail if it stays down',
  },
  'min-uptime': {
    group: 'wait',
    value: 'TIME',
    text: 'Time for which a task without a health check has to run (default 30s)',
  },
  'grace-period': {
    group: 'wait',
    value: 'TIME',
    text: 'Time for which a service may crash while it waits for another (default: up to 2m)',
  },
} as const;
