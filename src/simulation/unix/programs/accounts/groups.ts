import type { Program } from '../../process';
import { derive } from '../../run-command';
import { id } from './id';

/** `groups [USER]`: the names of the groups that somebody is in, as `id -Gn` has them. */
export const groups: Program = (process) => id(derive(process, { argv: ['groups', '-Gn', ...process.argv.slice(1)] }));
