import type { EngineClient } from '../../client/engine-client';
import type { Files } from '../../simulation/unix/files';

/** What completion may look at. */
export interface CompletionContext {
  readonly cwd: string;
  readonly files: Files;
  /** Names of commands: programs, builtins, functions, aliases. */
  readonly commands: readonly string[];
  /** Names of variables. */
  readonly variables: readonly string[];
  /** The value of a variable, where a shell runs. */
  variable?(name: string): string | undefined;
  /** What an alias stands for. */
  alias(name: string): string | undefined;
  /** The engine that docker would speak with. */
  engine(): EngineClient;
}

/** A value for a word. */
export interface Value {
  readonly text: string;
  /** As it is listed, when that differs. */
  readonly label?: string;
  readonly description?: string;
  /** More of the same word follows. */
  readonly open?: boolean;
}
