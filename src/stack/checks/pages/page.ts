export interface Page {
  readonly title: string;
  /** The symptom, and why it matters. */
  readonly what: string;
  /** The rule that Docker follows. */
  readonly rule: string;
  readonly mend: string;
  /** A stack file excerpt that shows the corrected form. */
  readonly example?: string;
  /** A shell script that works around the problem, with its explanation. */
  readonly script?: { readonly about: string; readonly text: string };
}
