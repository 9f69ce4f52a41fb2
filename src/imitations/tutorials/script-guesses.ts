import { millisecond } from '../../simulation/runtime';
import type { Program } from '../../simulation/unix';
import { parseHost } from '../../terminal/docker/hosts';
import type { FindProgram, GuessingShell, ShellGuesses } from '../../terminal/shell/guesses';
import type { ShellMachine } from '../../terminal/shell/machine';
import { hostsForAddresses, managersByAddress } from './commands/author-addresses';
import { withOwnNames } from './commands/author-names';
import { ctrlCDelay, withCtrlC } from './commands/ctrl-c';
import { withDockerGuesses } from './commands/docker';
import { Pace } from './commands/pace';
import { atReadersPace } from './commands/reader';
import type { Say } from './notes';
import { withRemarkedMachines } from './pages/machine-remarks';
import { withoutPrompts } from './pages/prompts';
import { givesEngines, withTypedLines } from './pages/typed-lines';
import { usualGuesses } from './prompt-guesses';

interface Script extends Pick<ShellGuesses, 'hasOldTools' | 'meet'> {
  readonly say: Say;
  /** Set if the file was copied from a tutorial. `hasPerson` is true if a person can type into its commands. */
  readonly page?: { readonly text: string; readonly cwd: string; readonly hasPerson: boolean } | undefined;
}

const wrapping =
  (find: FindProgram, wrap: (program: Program) => Program): FindProgram =>
  (command, process) => {
    const program = find(command, process);
    return program && wrap(program);
  };

function guessesFor(
  machine: ShellMachine,
  shell: GuessingShell,
  { page, meet, hasOldTools, say }: Script,
): ShellGuesses {
  const pace = new Pace(machine.clock, page !== undefined);
  const ofScript = (program: Program) => pace.noting(withCtrlC(program, machine, shell.running));
  const usual: ShellGuesses = {
    ...usualGuesses(say),
    ...(meet && { meet, hostFor: hostsForAddresses(shell.client) }),
    hasOldTools,
    ctrlCAfter: ctrlCDelay * millisecond,
    around: (find) => wrapping(find, ofScript),
    answer: (...request) => pace.answer(...request),
    managerAt: (address) => managersByAddress(machine.clock).get(address),
  };
  if (!page) return usual;
  const text = withTypedLines(withRemarkedMachines(withoutPrompts(page.text)), {
    hasPerson: page.hasPerson,
    hasEngines: givesEngines(page.text, machine.files, page.cwd),
  });
  if (text.trim() !== page.text.trim())
    say(
      '# This file has no #! line, so the shell reads it as a page: it leaves out prompts and output, and types answers\n',
    );
  const typed = () => text;
  const named = withOwnNames(page.text, typed, (host) => machine.engine(parseHost(host ?? '')));
  const { paced, disturbed } = atReadersPace(machine, () => pace.begin(), say, typed);
  return {
    ...usual,
    text,
    disturbed,
    waitsForReboots: true,
    around(find) {
      const unpaced = wrapping(find, (program) => named(ofScript(program)));
      return wrapping(unpaced, (program) => paced(program, unpaced));
    },
  };
}

/** Adds the guesses for an unattended script to a machine, so that the shell does what a tutorial's reader would do. */
export const withScriptGuesses = (machine: ShellMachine, script: Script): ShellMachine => ({
  ...machine,
  programs: { ...machine.programs, docker: withDockerGuesses(machine.programs.docker!, script.say) },
  guesses: { forShell: (shell) => guessesFor(machine, shell, script) },
});
