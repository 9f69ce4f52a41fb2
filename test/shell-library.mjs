import { createRequire } from 'node:module';
import { cached } from '../scripts/build/just-bash.mjs';
import { provideShellLibrary } from '../src/simulation/unix/library/library';

// Loads the shell library only when a test runs a script, as the product does.
provideShellLibrary(() => createRequire(import.meta.url)(cached));
