import type { Guesses, ShellGuesses } from '../../terminal/shell/guesses';
import { upstreamFor } from './commands/author-addresses';
import type { Say } from './notes';
import { guessNotes } from './notes';
import { readPasted } from './pages/pasted-page';

/** Returns the basic guesses about what a tutorial means, which every shell makes unless it runs with `--strict`. */
export const usualGuesses = (say: Say): ShellGuesses => ({
  say,
  ignoresDomains: true,
  upstreamFor,
  missingFolder({ fs, path, machine }) {
    fs.makeFolder(path);
    say(`# ${machine} has no folder ${path}: the shell makes it\n`);
  },
});

/** The tutorial guesses for an interactive shell. A person can correct a command, so only the basic ones are needed. */
export const promptGuesses: Guesses = {
  readPasted,
  forShell: ({ stderr }) => usualGuesses(guessNotes(stderr, 'a guess')),
};
