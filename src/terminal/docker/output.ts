/** Where a command's words go. */
export interface CliOutput {
  /** To stdout, as it is. */
  out(text: string): void;
  /** To stderr, as it is. */
  error(text: string): void;
}
