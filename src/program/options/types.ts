export interface Option {
  /** What the option does, without a full stop. */
  readonly text: string;
  readonly short?: string;
  /** The name of its value in the help. A switch has none. A shell completes `FILE`, `DIR` and `CODE`. */
  readonly value?: string;
  /** The only values that the option accepts. */
  readonly choices?: readonly string[];
  readonly default?: string;
  readonly isRepeatable?: boolean;
  /** True for an older spelling, which works but isn't completed. */
  readonly isFormer?: boolean;
}

export interface Command {
  /** The command's line in the list of commands. */
  readonly summary: string;
  /** True if the list shows the command among those that only read a running swarm. */
  readonly readsSwarm?: boolean;
  /** The words after the command's name in its line of usage. */
  readonly synopsis: string;
  /** What its arguments are. Without this and `subcommands`, it takes none. */
  readonly takes?: 'files' | 'folder' | 'code' | 'name';
  /** The forms of its first arguments, each with what it does. */
  readonly subcommands?: Readonly<Record<string, string>>;
  readonly options: Readonly<Record<string, Option>>;
  /** The paragraphs below the options. */
  readonly notes?: readonly string[];
}
