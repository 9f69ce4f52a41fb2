/** What a code means, for somebody who meets it for the first time. */
export interface Page {
  readonly title: string;
  /** What happens, and why it matters. */
  readonly what: string;
  /** The rule that Docker follows. */
  readonly rule: string;
  /** How to mend it. */
  readonly mend: string;
  /** A piece of a stack file that shows the mended state. */
  readonly example?: string;
  /** A way that needs a shell, with its explanation. */
  readonly script?: { readonly about: string; readonly text: string };
}
