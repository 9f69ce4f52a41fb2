/** The prefixes of error messages that CLI 29 starts with a lower-case letter. */
const lowered = [
  "Can't save config",
  'Cannot locate Dockerfile',
  'Cannot supply extra formatting options',
  'Compose file contains unsupported options',
  'Container name cannot be empty',
  'Error reading content from',
  'Error saving credentials',
  'Error: No such object',
  'Error: This node is not part of a swarm',
  'Error: could not find signing keys',
  'Error: swarm is not locked',
  'Invalid --security-opt',
  'Invalid Username or Password',
  'Invalid auth configuration file',
  'Invalid option',
  'No CA information available',
  'No files specified',
  'Server did not provide an image ID',
  'Something went wrong decoding auth config',
  'Specify a Compose file',
  'Specify only one -H',
  'Unknown mode',
  'When using secret driver',
];

/** The error messages that CLI 29 words differently. */
const changed: readonly (readonly [older: RegExp, newer: string])[] = [
  [/^the input device is not a TTY$/, 'cannot attach stdin to a TTY-enabled container because stdin is not a terminal'],
  [/^Error: (no such (?:service|network): )/, '$1'],
  [/^Error: No public port /, 'no public port '],
  [/^You (cannot attach to a )/, '$1'],
  [
    /^Error: Cannot perform an interactive login from a non TTY device$/,
    'error: cannot perform an interactive login from a non-TTY device',
  ],
];

const small = (text: string) => text.replace(/^(?:Error: )?\w/, (begin) => begin.toLowerCase());

/** Converts an error message of CLI 28 to the wording of CLI 29. */
export function wordForCli29(message: string): string {
  return message
    .split('\n')
    .map((line) => {
      if (lowered.some((begin) => line.startsWith(begin))) return small(line);
      const [older, newer = ''] = changed.find(([pattern]) => pattern.test(line)) ?? [];
      return older ? line.replace(older, newer) : line;
    })
    .join('\n');
}
