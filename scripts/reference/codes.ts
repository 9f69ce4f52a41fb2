// Writes the reference's page about causes, from the texts that `swarmscope explain` prints.
import type { Cause } from '../../src/rules/cause';
import { families } from '../../src/rules/list';
import { detailBlocks, effectSentences, exampleBlocks } from '../../src/rules/page';
import { code, linkTo, table } from './markdown';

const titles: Readonly<Record<keyof typeof families, string>> = {
  syntax: 'The form of a file',
  variables: 'Variables',
  secrets: 'Secrets, configs and passwords',
  images: 'Images',
  names: 'Names',
  ports: 'Ports',
  routes: 'Routes and proxies',
  connections: 'Other connections',
  networks: 'Networks',
  data: 'Data',
  placement: 'Placement',
  updates: 'Updates',
  tasks: 'Tasks',
  nodes: 'Nodes',
  commands: 'Errors of Docker’s commands',
  unchecked: 'What Swarmscope couldn’t check',
};

const otherCodes = ({ codeIn = {} }: Cause): string[] =>
  Object.entries(codeIn).map(([command, name]) => `${code(name)} in ${code(command)}`);

function causeSection(cause: Cause): string[] {
  const { page, isCaseOf } = cause;
  const others = otherCodes(cause);
  const notes = [
    ...(others.length > 0 ? [`Its code is ${others.join(', and ')}.`] : []),
    ...(isCaseOf ? [`It is a case of ${linkTo(isCaseOf.code)}.`] : []),
    ...effectSentences(cause),
  ];

  return [
    `### ${code(cause.code)}`,
    `**${page.title}.**`,
    page.what,
    ...(page.rule ? [`**Why:** ${page.rule}`] : []),
    ...detailBlocks(page),
    `**Fix:** ${page.fix}`,
    ...exampleBlocks(page),
    ...(notes.length > 0 ? [notes.join(' ')] : []),
  ];
}

function familySection([family, causes]: [string, readonly Cause[]]): string[] {
  const sorted = causes.toSorted((a, b) => (a.code < b.code ? -1 : 1));
  const rows = sorted.map((cause) => [[linkTo(cause.code), ...otherCodes(cause)].join(', '), cause.page.title]);

  return [
    `## ${titles[family as keyof typeof families]}`,
    table(['code', 'meaning'], rows),
    ...sorted.flatMap(causeSection),
  ];
}

export const causeCodes = (): string[] => [
  'Each message of Swarmscope ends with the code of its cause. This page has the usual fix for each. Prefer the fix in your own report, because it takes your files and your swarm into account. If you have only a symptom, start with [Network troubles](../network-troubles.md).',
  '## How commands use the codes',
  '[`check`](../check.md) and the editor report mistakes in stack files. The examples on this page are excerpts, and most of them belong inside a service. [The guide](../check.md#silence-a-problem) says how to silence a code or accept it.',
  'A problem of a [plan](../plan.md) has one of three levels:',
  table(
    ['level', 'meaning', 'exit status 1'],
    [
      [
        'failure',
        'The deployment wouldn’t work. An error in the files is a failure if it keeps a new task from running.',
        'always',
      ],
      [
        'harm',
        'The deployment would break something, even if all its tasks run. Errors in the files and broken connections count only if the deployment introduces them.',
        'with `--fail-on harm` or `--fail-on doubt`',
      ],
      [
        'doubt',
        'The plan couldn’t check a specific part of the change. A setting raises no doubt if a task already runs with it.',
        'with `--fail-on doubt`, or its short form `--strict`',
      ],
    ],
  ),
  'A remark never changes the exit status, and `--format json` shows its code. The same holds for a host name or a log server that matches no service, but may exist outside the swarm.',
  'The code of a [connection](../connections.md) says why it fails, is only partly checked, or is not checked. Most working connections have no code, and neither has a partly checked one whose only open question is the server’s port. In JSON, "partly checked" is `"result": "works"` with `"isPartial": true`.',
  '[`doctor`](../doctor.md) also notes risks in the settings of running services, and [Limits](../limits.md) has its thresholds. Two conditions hold for every command that it suggests. One that replaces the tasks of a service with local data must keep them on the node that has the data, and adds a constraint if that node is known. One that restarts a manager’s engine must leave the other managers, if there are any, their quorum.',
  '`swarmscope lab trace` and `swarmscope lab dns` name a cause when a request goes wrong in a simulated swarm. A scenario test can expect it with the key `cause`.',
  ...Object.entries(families).flatMap(familySection),
];
