// Reads a stack as `docker stack deploy` does, and adds the variables that a converted stack defines.
import { memoize } from 'es-toolkit/function';
import { ConvertedVariables } from '../../from-compose/converted-variables';
import type { LoadedStack } from '../../stack/compose/load';
import type { StackFiles } from '../../stack/deploy/read';
import { readStack } from '../../stack/deploy/read';

export interface DeployableStack {
  readonly loaded: LoadedStack;
  /** The given variables, and those that the stack defines. */
  readonly env: StackFiles['env'];
  /** Reads the files of its secrets and configs. Each file is read once, so that a later edit changes nothing. */
  readonly read: StackFiles['read'];
  /** The variables whose values lack a part, because they refer to one that is unset or empty. */
  readonly cutVariables: readonly string[];
}

/** Expands only `$`, and invents nothing. Throws if a stack file, or a file that defines a variable, can't be read. */
export async function loadForDeployment(
  names: readonly string[],
  from: Omit<StackFiles, 'fillsPlaceholders'>,
): Promise<DeployableStack> {
  const converted = new ConvertedVariables(memoize(from.read));
  const verbatim = { documents: new Map(), ...from, fillsPlaceholders: false };
  const env = await converted.addTo(names, verbatim);

  const { read } = converted;
  return { loaded: await readStack(names, { ...verbatim, env, read }), env, read, cutVariables: [...converted.cut] };
}
