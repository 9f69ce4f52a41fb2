// Writes the reference of the `swarmscope` command, from the table that its parser and its help use.
import { optionRow } from '../../src/program/options/help';
import { commands } from '../../src/program/options/table';
import type { Command } from '../../src/program/options/types';
import { code, codeBlock, fromPlainText, linkTo, table } from './markdown';

const statuses = [
  ['0', 'The command succeeded. By default, warnings and notes don’t change this status.'],
  ['1', 'The command found an error, a failure or a difference, or it couldn’t do its work.'],
  [
    '2',
    'The command couldn’t read its input, such as a stack file or the swarm. `plan --detailed-exitcode` uses this status for changes instead.',
  ],
  ['125', 'The command line is wrong, for example because of an unknown option.'],
  ['130', 'You interrupted the command with Ctrl+C before it had a result.'],
];

function helpTable(kind: string, rows: readonly (readonly [string, string])[]): string[] {
  if (rows.length === 0) return [];

  const cells = rows.map(([form, text]) => [code(form.trim()), fromPlainText(text)]);
  return [table([kind, 'meaning'], cells)];
}

function section([name, { summary, synopsis, subcommands = {}, options, notes = [] }]: [string, Command]): string[] {
  return [
    `## ${code(`swarmscope ${name}`)}`,
    `${fromPlainText(summary)}.`,
    codeBlock('text', `swarmscope ${name} ${synopsis}`),
    ...helpTable('command', Object.entries(subcommands)),
    ...helpTable('option', Object.entries(options).map(optionRow)),
    ...notes.map(fromPlainText),
  ];
}

export function commandLine(): string[] {
  const all = Object.entries<Command>(commands);
  const rows = all.map(([name, { summary }]) => [linkTo(`swarmscope ${name}`), fromPlainText(summary)]);

  return [
    '`swarmscope COMMAND --help` prints the same options in your terminal, `swarmscope --version` prints the version, and `swarmscope --licenses` the licences of the software inside. [The guides](../README.md) have examples.',
    table(['command', 'purpose'], rows),
    '## Exit statuses',
    'These are the usual meanings, and the sections below add the details. `swarmscope sh` exits with the status of its script.',
    table(['status', 'meaning'], statuses),
    ...all.flatMap(section),
  ];
}
