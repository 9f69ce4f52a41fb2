import type { Message } from '../../formats/message';

export { english, inWords, type Message, type MessageValue, say } from '../../formats/message';

/** Offsets into the text of a file, the end excluded. */
export interface TextRange {
  readonly start: number;
  readonly end: number;
}

/** `error`: the stack cannot be deployed, or cannot work. `warning`: it will not do what it says. `information`: good to know. */
export type Severity = 'error' | 'warning' | 'information';

export interface TextEdit extends TextRange {
  readonly text: string;
}

/** A change that mends what is wrong. */
export interface Fix {
  readonly title: Message;
  readonly edits: readonly TextEdit[];
  /** The file of the edits, where it may be another than the finding's. */
  readonly file?: string;
  /** The message names a better way, which no edit can take. */
  readonly isSecondChoice?: boolean;
}

/** Something that a person should know about a stack file before it is deployed. */
export interface Diagnostic {
  /** As the file was named. */
  readonly file: string;
  readonly range: TextRange;
  readonly severity: Severity;
  /** One of `pages`: it never changes its meaning. */
  readonly code: string;
  readonly message: Message;
  readonly fixes: readonly Fix[];
  /** Other places that belong to it. */
  readonly related: readonly {
    readonly file: string;
    readonly range: TextRange;
    readonly message: Message;
    readonly subject?: string;
  }[];
  /** The service, network, volume, secret or config that it is about. */
  readonly subject?: string;
  /**
   * Findings of one code with the same `key` have one reason, and are one message for people. Without a group, the message
   * is the key. `sum` writes the message for several different values of `name`.
   */
  readonly group?: {
    readonly key: string;
    readonly name?: string;
    readonly sum?: (names: readonly string[]) => Message;
  };
  /** Whether an editor's own help for YAML and Compose files tells the same. */
  readonly isGeneral: boolean;
  /** Whether it holds for this cluster, and may not for another. */
  readonly isAboutCluster: boolean;
}
