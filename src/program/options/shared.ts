// The options that several commands have. This folder imports little, because every command loads it.
import { defaultProfile, profileNames } from '../../api/profile';

export const runningSwarm = {
  context: { value: 'NAME', text: 'Docker context of a manager (default: the one that docker uses)' },
  host: { value: 'ADDRESS', text: 'Address of a manager: unix://, tcp://, https:// or ssh://' },
} as const;

export const runningOrSavedSwarm = {
  ...runningSwarm,
  cluster: { value: 'FILE', text: 'Snapshot or description of the swarm, instead of the running one' },
} as const;

export const targetSwarm = {
  cluster: { value: 'FILE', text: 'Snapshot or description of the swarm that the stack is for' },
  context: { value: 'NAME', text: 'Docker context of the swarm that the stack is for. The swarm is only read' },
  host: { value: 'ADDRESS', text: 'Address of that swarm, instead of a context' },
} as const;

export const variables = {
  value: 'FILE',
  text: 'File with NAME=VALUE lines for the variables in the stack files',
} as const;
export const envFile = { value: 'FILE', text: 'Former name of --variables', isFormer: true } as const;
export const images = { value: 'FILE', text: 'YAML file that describes how your images behave' } as const;
export const showValues = { text: 'Show values that may be credentials' } as const;
export const showOutsideValues = { text: 'Quote the files that the stack names outside its repository' } as const;
export const output = { short: 'o', value: 'FILE', text: 'File to write (default: the standard output)' } as const;

export const ignore = {
  value: 'CODE',
  isRepeatable: true,
  text: 'Leave out the findings with this code, or with another code of the same cause',
} as const;

export const oneStack = {
  'compose-file': {
    short: 'c',
    value: 'FILE',
    isRepeatable: true,
    text: 'File of one stack. Later ones override earlier ones, as for docker stack deploy',
  },
  stack: { value: 'NAME', text: 'Name of the stack. With -c, you can also give it as the last argument' },
  variables,
} as const;

export const engine = {
  value: 'VERSION',
  text: `Docker's version, such as 29 (default: that of the swarm, else ${defaultProfile})`,
} as const;

const profile = { value: 'NAME', choices: profileNames, text: 'Former name of --engine', isFormer: true } as const;

export const trial = {
  ...oneStack,
  'env-file': envFile,
  ...targetSwarm,
  engine,
  profile,
  images,
  assume: { text: 'Use example values for missing required variables and files' },
} as const;

export const newSwarm = {
  nodes: { value: 'N', text: 'Number of nodes (default 3)' },
  managers: { value: 'N', text: 'Number of managers among them (default 1)' },
  'no-init': { text: 'Start the nodes without a swarm' },
  seed: { value: 'N', text: 'Seed for random numbers (default 1)' },
  engine: {
    value: 'VERSION',
    text: `Docker's version; the nearest of ${profileNames.join(', ')} is simulated (default ${defaultProfile})`,
  },
  profile,
  images,
} as const;

/** Returns the `--format` option of a command that prints text, and these other formats. */
export function format<const Others extends readonly string[]>(...others: Others) {
  return { value: 'FORMAT', choices: ['text', ...others], default: 'text', text: 'Format of the output' } as const;
}

export const pullRequest = {
  base: { value: 'REF', text: 'Compare with this Git revision, and report only the new problems' },
  annotate: { text: 'Also mark the lines of the problems in GitHub Actions' },
  matches: {
    value: 'LINES',
    isRepeatable: true,
    text: "The arguments that one pattern has matched. If one is a stack, those that aren't are skipped",
  },
} as const;

export const failOn = {
  value: 'LEVEL',
  choices: ['failure', 'harm', 'doubt', 'warning', 'error'],
  text: 'Exit with 1 for problems of this level or worse',
} as const;
