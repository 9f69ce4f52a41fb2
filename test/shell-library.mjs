import { createRequire } from 'node:module';
import { cached } from '../scripts/build/just-bash.mjs';
import { provideShellLibrary } from '../src/simulation/unix/library/library';

// Tests load the shell library where they run a script, as the programs do.
provideShellLibrary(() => createRequire(import.meta.url)(cached));
