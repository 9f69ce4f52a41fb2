import type { Guesses, ShellGuesses } from '../../terminal/shell/guesses';
import { upstreamFor } from './commands/author-addresses';
import type { Say } from './notes';
import { guessNotes } from './notes';
import { readPasted } from './pages/pasted-page';

/** The guesses of every shell that isn't strict. */
export const usualGuesses = (say: Say): ShellGuesses => ({
  say,
  ignoresDomains: true,
  upstreamFor,
  missingFolder({ fs, path, machine }) {
    fs.makeFolder(path);
    say(`# ${machine} has no folder ${path}: the shell makes it\n`);
  },
});

/** A person at a prompt can correct a command, and needs no others. */
export const promptGuesses: Guesses = { readPasted, forShell: ({ stderr }) => usualGuesses(guessNotes(stderr)) };
