import type { EngineClient } from '../../client/engine-client';
import type { Files } from '../../simulation/unix/files';
import type { Command } from '../docker';

/** The shell state, files and engine from which completions are drawn. */
export interface CompletionContext {
  readonly cwd: string;
  readonly files: Files;
  /** The names of all programs, builtins, functions and aliases. */
  readonly commands: readonly string[];
  /** The names of the shell's variables. */
  readonly variables: readonly string[];
  /** Returns a variable's value. Only available in a running shell. */
  variable?(name: string): string | undefined;
  /** Returns the text that an alias expands to. */
  alias(name: string): string | undefined;
  /** Returns the engine that the `docker` command would connect to. */
  engine(): EngineClient;
  readonly tools: ToolCompletions;
}

/** Returns the completions for `word`, which follows a command's arguments `words`. */
export type Source = (words: readonly string[], word: string, context: CompletionContext) => Promise<readonly Value[]>;

/** The completions that a machine's tools add. */
export interface ToolCompletions {
  /** Docker's command tree, including the plugins. */
  readonly docker: Command;
  /** Returns the services of the Compose project in the working directory. */
  composeServices(context: CompletionContext): Promise<Value[]>;
  readonly sources: Readonly<Record<string, Source>>;
}

/** A completion candidate for the word at the cursor. */
export interface Value {
  readonly text: string;
  /** The text shown in the list of completions, if it differs from `text`. */
  readonly label?: string;
  readonly description?: string;
  /** True if the word continues after this completion, as after a folder's `/`. */
  readonly open?: boolean;
}
