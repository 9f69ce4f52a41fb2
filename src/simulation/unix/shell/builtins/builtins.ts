import type { Run } from '../../run-command';
import { history } from '../history';
import { selectBuiltins } from '../select';
import type { Shell } from '../shell';
import { controlBuiltins } from './control';
import { jobBuiltins } from './jobs';
import { mapfile } from './mapfile';
import { readBuiltins } from './read';
import { variableBuiltins } from './variables';

/** The shell's builtins, by name. */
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
