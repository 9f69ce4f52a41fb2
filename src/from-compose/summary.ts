import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { escapeEachLine, oneLine } from '../formats/one-line';
import type { Problem } from '../problems/problem';
import { groupProblems } from '../rules/check/grouping';
import { programSettings } from '../rules/unchecked/program-settings';
import type { FileProblem } from '../stack/checks/file-problem';
import { shortName } from '../stack/convert/namespace';
import { relativePath } from '../stack/project/disk';
import type { Conversion } from './convert';

/** A conversion whose result was deployed to a simulated swarm. */
export interface TriedConversion extends Omit<Conversion, 'env' | 'literalFiles' | 'called'> {
  /** The problems that keep the stack from working. `problems` has the others. */
  readonly failures: readonly Problem[];
  /** The questions that the simulation couldn't answer. */
  readonly doubts: readonly Problem[];
  readonly works: boolean;
}

const isInFile = (problem: Problem): problem is FileProblem => problem.kind === 'file' && 'range' in problem;

/** A task's problem names its cause only in the evidence. */
const describeOne = ({ kind, message, code, evidence: [error] = [] }: Problem): Message =>
  say('{0} [{1}]', [kind === 'task' && error ? say('{0} ({1})', [message], [error]) : message], code);

function describe(problems: readonly Problem[]): Message[] {
  const joined = [...problems.filter((one) => !isInFile(one)), ...groupProblems(problems.filter(isInFile))];
  return joined.map(describeOne);
}

/** The settings of a program are those that it had under Compose, so one line serves all services. */
function describeDoubts({ doubts, stack }: TriedConversion): Message[] {
  const ofPrograms = doubts.filter(({ code }) => code === programSettings.code);
  const others = describe(doubts.filter((doubt) => !ofPrograms.includes(doubt)));
  if (ofPrograms.length === 0) return others;

  const names = new Set(ofPrograms.flatMap(({ services = [] }) => services.map((name) => shortName(stack, name))));
  const message = say('Swarmscope doesn’t know whether it works with its settings.');
  return [say('{0} [{1}]', [say('{0}: {1}', [...names].join(', '), [message])], programSettings.code), ...others];
}

/** Returns the lists that a conversion's report has about its result. */
export function listResultSections(conversion: TriedConversion) {
  const { obstacles, failures, problems, unchecked } = conversion;
  return [
    { title: say('What keeps the stack from working'), items: [...obstacles, ...describe(failures)] },
    { title: say('Problems that remain'), items: describe(problems) },
    { title: say('Not checked'), items: [...unchecked, ...describeDoubts(conversion)] },
  ];
}

/** Returns the changes that the author will notice, and the number of the others. */
export function listChanges({ changes, routineCount }: TriedConversion): Message[] {
  const routine = say('Routine changes that keep the behaviour, such as moved keys and aliases: {0}.', routineCount);
  return routineCount > 0 ? [...changes, routine] : [...changes];
}

export const describeVerdict = ({ works }: TriedConversion): Message =>
  works
    ? say('On a simulated swarm, nothing keeps the stack from running after these steps.')
    : say('The stack won’t work as it is, even after these steps.');

export const describeSources = ({ folder, composeFiles, envFiles }: TriedConversion): Message =>
  say('Read {0}.', [...composeFiles, ...envFiles].map((path) => relativePath(folder, path)).join(', '));

/** Describes a conversion. The text ends with the user's steps and the verdict. */
export function summarize(conversion: TriedConversion, words: (message: Message) => string): string {
  const line = (message: Message) => oneLine(words(message));
  const section = (title: string, lines: readonly string[]) => (lines.length > 0 ? [title, ...lines].join('\n') : []);
  const bullets = (messages: readonly Message[]) => messages.map((message) => `  - ${line(message)}`);

  const numbered = conversion.steps.flatMap(({ text, commands }, index) => [
    `  ${index + 1}. ${line(text)}`,
    ...commands.map((command) => `       ${escapeEachLine(command)}`),
  ]);

  const sections = [
    line(describeSources(conversion)),
    section(line(say('Changed:')), bullets(listChanges(conversion))),
    section(line(say('A swarm can’t do this:')), bullets(conversion.losses)),
    ...listResultSections(conversion).map(({ title, items }) => section(`${line(title)}:`, bullets(items))),
    section(line(say('To do, on a manager and in the Compose file’s folder:')), numbered),
    line(describeVerdict(conversion)),
  ];
  return `${sections.flat().join('\n\n')}\n`;
}
