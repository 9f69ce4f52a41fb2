import type { Program } from '../../process';
import { derive } from '../../run-command';
import { id } from './id';

/** `groups [USER]` prints the names of a user's groups, like `id -Gn`. */
export const groups: Program = (process) => id(derive(process, { argv: ['groups', '-Gn', ...process.argv.slice(1)] }));
