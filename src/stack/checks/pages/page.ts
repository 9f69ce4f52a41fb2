export interface Page {
  readonly title: string;
  /** The symptom, and why it matters. */
  readonly what: string;
  /** The rule that Docker follows. */
  readonly rule: string;
  readonly mend: string;
  /**
   * Set if the error can keep a task from starting. A trial decides that, unless the simulation can't show the fault.
   * Then `keys` lists the service's keys whose change brings it in.
   */
  readonly stopsTasks?: { readonly keys?: readonly string[] };
  /** True for a warning that is sure enough to count as harm in the deployment that brings it in. */
  readonly isHarmful?: true;
  /** A stack file excerpt that shows the corrected form. */
  readonly example?: string;
  /** A shell script that works around the problem, with its explanation. */
  readonly script?: { readonly about: string; readonly text: string };
}
