import type { LabUnchecked } from '../../api/lab-unchecked';
import { noteUnchecked } from '../../simulation/runtime/unchecked';
import type { Process } from '../../simulation/unix';
import { toolName } from '../../simulation/unix';
import { noteImitated } from '../../simulation/unix/built-program';
import { derive } from '../../simulation/unix/derive';
import type { ShellMachine } from '../../terminal/shell/machine';
import { realEngineRefusal } from '../../terminal/shell/real-engine';

const texts: Readonly<Record<LabUnchecked['kind'], (subject: string) => string>> = {
  image: (name) => `image ${name}: taken to exist`,
  package: (name) => `package ${name}: taken as installed`,
  download: (url) => `download ${url}: the real site wasn't asked`,
  compiler: (name) => `compiler ${name}: didn't run, so the code may not compile`,
  sql: (name) => `SQL for ${name}: ran in an imitation`,
  language: (name) => `program in ${name}: ran in the simulation's own interpreter, so its results are approximate`,
  program: (name) => `program ${name}: only imitated`,
  other: (sentence) => sentence,
};

/** Formats one line for each assumption that the rehearsal couldn't check, grouped by kind. */
export const uncheckedLines = (all: readonly LabUnchecked[]): readonly string[] => [
  ...new Set(
    Object.entries(texts).flatMap(([kind, text]) =>
      all.filter((item) => item.kind === kind).map(({ subject }) => text(subject)),
    ),
  ),
];

/** Matches the `#` notes in which imitated programs state their limits. */
const remark = /(?<=^# )(?!.*simulated internet).*(?:\bsimulat|\btakes .* as |isn't mounted).*/gm;

/**
 * Records a machine tool as unchecked if it only imitates its work. The returned process also records the program's `#`
 * notes, even if the script hides them.
 */
export function recordUncheckedWork(process: Process, machine: ShellMachine): Process {
  const { argv, sim } = process;
  const name = toolName(argv[0] ?? '');
  if (Object.hasOwn(machine.tools.programs, name) && realEngineRefusal(name, argv.slice(1), machine))
    noteImitated(process);
  const stderr = (text: string): void => {
    // Shorten a quoted command to two words, since it may contain a password.
    for (const line of text.match(remark) ?? [])
      noteUnchecked(sim, 'other', line.replace(/^"(\S+ \S+) .*":/, '"$1 …":'));
    process.stderr(text);
  };
  return derive(process, { stderr });
}
