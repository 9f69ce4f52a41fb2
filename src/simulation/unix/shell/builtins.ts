import type { Run } from '../run-command';
import { controlBuiltins } from './builtins-control';
import { jobBuiltins } from './builtins-jobs';
import { readBuiltins } from './builtins-read';
import { variableBuiltins } from './builtins-variables';
import { history } from './history';
import { mapfile } from './mapfile';
import { selectBuiltins } from './select';
import type { Shell } from './shell';

/** The commands of the shell's own by name. */
export const builtins: ReadonlyMap<string, (words: readonly string[], shell: Shell) => Run | number> = new Map(
  Object.entries({
    ...controlBuiltins,
    ...jobBuiltins,
    ...variableBuiltins,
    ...readBuiltins,
    ...selectBuiltins,
    history,
    mapfile,
    readarray: mapfile,
  }),
);
