import { CliError } from './errors';

/** Runs `act` for each name, continuing after a CliError. Throws all collected error messages at the end. */
export async function forEachCollectingErrors(
  names: readonly string[],
  act: (name: string) => Promise<void>,
): Promise<number> {
  const errors: string[] = [];
  for (const name of names) {
    try {
      await act(name);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      errors.push(error.message);
    }
  }
  if (errors.length > 0) throw new CliError(errors.join('\n'));
  return 0;
}
