/** The headings under which a long help lists its options, in their order. */
export const optionGroups = {
  stacks: 'The stacks',
  swarm: 'The swarm',
  files: 'Your files',
  fixes: 'Fixes',
  wait: 'The wait',
  rollback: 'The rollback',
  probe: 'The probe',
  output: 'The output',
  status: 'The exit status',
} as const;

export interface Option {
  readonly group?: keyof typeof optionGroups;
  /** What the option does, without a full stop. */
  readonly text: string;
  readonly short?: string;
  /** The name of its value in the help. A switch has none. A shell completes `FILE`, `DIR` and `CODE`. */
  readonly value?: string;
  /** The only values that the option accepts. */
  readonly choices?: readonly string[];
  readonly default?: string;
  readonly isRepeatable?: boolean;
  /** True if commas may separate several files in one value. */
  readonly isFileList?: boolean;
  /** True for a switch of Docker's, which also takes `=true` and `=false`. */
  readonly takesBoolean?: boolean;
}

export interface Command {
  /** The command's line in the list of commands. */
  readonly summary: string;
  /** True if the list shows the command among those that only read a running swarm. */
  readonly readsSwarm?: boolean;
  /** The words after the command's name in its line of usage. */
  readonly synopsis: string;
  /** Two or three usual calls: the words after the command's name, and what each does. */
  readonly examples: Readonly<Record<string, string>>;
  /** What its arguments are. Without this and `subcommands`, it takes none. */
  readonly takes?: 'files' | 'folder' | 'code' | 'name';
  /** The forms of its first arguments, each with what it does. */
  readonly subcommands?: Readonly<Record<string, string>>;
  readonly options: Readonly<Record<string, Option>>;
  /** The paragraphs below the options. */
  readonly notes?: readonly string[];
}
