import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { escapeEachLine, oneLine } from '../formats/one-line';
import { groupDiagnostics } from '../rules/check/grouping';
import type { Conversion } from './convert';

/** Describes a conversion. The text ends with the user's steps. */
export function summarize(
  { changes, losses, problems, steps }: Conversion,
  words: (message: Message) => string,
): string {
  const line = (message: Message) => oneLine(words(message));
  const section = (title: Message, lines: readonly string[]) =>
    lines.length > 0 ? [line(title), ...lines].join('\n') : [];
  const bullets = (messages: readonly Message[]) => messages.map((message) => `  - ${line(message)}`);

  const found = groupDiagnostics(problems).map(({ message, code }) => `  - ${line(message)} [${code}]`);
  const numbered = steps.flatMap(({ text, commands }, index) => [
    `  ${index + 1}. ${line(text)}`,
    ...commands.map((command) => `       ${escapeEachLine(command)}`),
  ]);

  const sections = [
    section(say('Changed:'), bullets(changes)),
    section(say('A swarm can’t do this:'), bullets(losses)),
    section(say('Problems that remain:'), found),
    section(say('To do, on a manager and in the Compose file’s folder:'), numbered),
  ];
  return `${sections.flat().join('\n\n')}\n`;
}
