import type { Guesses } from '../cli/shell/guesses';
import { upstreamFor } from './commands/author-addresses';
import { readPasted } from './pages/pasted-page';

/** The few guesses for a person at a prompt, who can correct a command. */
export const promptGuesses: Guesses = {
  readPasted,
  forShell: () => ({ upstreamFor, missingFolder: ({ fs, path }) => fs.makeFolder(path) }),
};
