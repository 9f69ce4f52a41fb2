/** The output streams of a docker command. */
export interface CliOutput {
  /** Writes text to stdout unchanged. */
  out(text: string): void;
  /** Writes text to stderr unchanged. */
  error(text: string): void;
}
