// Decides who reads a command's output. Only text on a terminal stays with the user.

export interface OutputValues {
  readonly format?: string;
  readonly 'show-values'?: boolean | undefined;
}

const notInCi = /^(?:|0|false)$/i;

/**
 * True if the output may reach other people, so that it must have no whole log line and no value that a snapshot hides.
 * Some CI services give their jobs a terminal, and publish what it shows.
 */
export function isPassedOn(
  { format = 'text', 'show-values': showsValues }: OutputValues,
  { isTTY }: { readonly isTTY?: boolean } = process.stdout,
  { CI = '' } = process.env,
): boolean {
  return !showsValues && (format !== 'text' || !isTTY || !notInCi.test(CI));
}
