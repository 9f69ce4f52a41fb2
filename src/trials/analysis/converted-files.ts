// Lets a trial read a converted stack as `deploy` sends it.
import { ConvertedVariables } from '../../from-compose/converted-variables';
import type { StackFiles } from '../../stack/deploy/read';

/** Returns the inputs with the computed variables, and the paths of the files on which those depend. */
export async function addConvertedVariables(names: readonly string[], from: StackFiles, leavesGaps: boolean) {
  const paths = new Set<string>();
  const converted = new ConvertedVariables((path) => {
    paths.add(path);
    return from.read(path);
  });

  const env = await converted.addTo(names, from, { leavesGaps });
  return { from: { ...from, env, read: converted.read }, definingFiles: [...paths], cutVariables: [...converted.cut] };
}
