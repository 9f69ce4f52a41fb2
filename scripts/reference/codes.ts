// Writes the reference's pages about codes, from the texts that `swarmscope explain` prints.
import type { Tool } from '../../src/diagnosis/causes';
import { causes } from '../../src/diagnosis/causes';
import type { ConnectionPage } from '../../src/program/explain/connection-pages';
import { connectionPages } from '../../src/program/explain/connection-pages';
import { doctorPages } from '../../src/program/explain/doctor-pages';
import { labPages } from '../../src/program/explain/lab-pages';
import type { ShortPage } from '../../src/program/explain/short-page';
import { meaningOf } from '../../src/program/explain/short-page';
import { pages as checkPages } from '../../src/stack/checks/pages';
import type { Page } from '../../src/stack/checks/pages/page';
import type { Level } from '../../src/trials/plan/codes';
import { objectionPages } from '../../src/trials/plan/objection-pages';
import { remarkPages } from '../../src/trials/plan/remark-pages';
import { code, codeBlock, linkTo, table } from './markdown';

const tools: readonly Tool[] = ['check', 'doctor', 'lab'];

/** Returns the paragraph that links to the codes that the other tools use for the same cause, if there are any. */
function relatedCodes(tool: Tool, name: string): string[] {
  const cause = causes.find((each) => each[tool].includes(name));
  if (!cause) return [];

  const links = tools
    .filter((other) => other !== tool)
    .flatMap((other) => cause[other].map((spelling) => `${linkTo(spelling, `${other}.md`)} in ${code(other)}`));
  return links.length > 0 ? [`See also ${links.join(', ')}.`] : [];
}

function bodyOf(page: Page | ShortPage): string[] {
  if ('fix' in page) return [...meaningOf(page), `**Fix:** ${page.fix}`];

  const blocks = [page.what, `**Why:** ${page.rule}`, `**Fix:** ${page.mend}`];
  if (page.example) blocks.push(codeBlock('yaml', page.example));
  if (page.script) blocks.push(page.script.about, codeBlock('sh', page.script.text));
  return blocks;
}

/** Returns a table of the codes in alphabetical order, and then a section for each. */
function sections(entries: readonly [string, Page | ShortPage][], tool?: Tool): string[] {
  const sorted = entries.toSorted(([a], [b]) => (a < b ? -1 : 1));
  const rows = sorted.map(([name, { title }]) => [linkTo(name), title]);

  const blocks = [table(['code', 'meaning'], rows)];
  for (const [name, page] of sorted) {
    blocks.push(`### ${code(name)}`, `**${page.title}.**`, ...bodyOf(page));
    if (tool) blocks.push(...relatedCodes(tool, name));
  }
  return blocks;
}

export const checkCodes = (): string[] => [
  '`swarmscope check` and the editor report these mistakes in [stack files](../check.md). Each message ends with its code. The examples on this page are excerpts, and most of them belong inside a service.',
  'To hide a finding, write the comment `# swarmscope-ignore-line CODE` on its line, or `# swarmscope-ignore CODE` for its whole file. You can’t hide a mistake that keeps Docker from reading the file.',
  '## Findings',
  ...sections(Object.entries(checkPages), 'check'),
];

export const doctorCodes = (): string[] => [
  '[`swarmscope doctor`](../doctor.md) and the editor’s *Diagnosis* tab report these problems of a running swarm. This page has the usual fix for each. Prefer the fix in your own report, because it takes the state of your swarm into account.',
  'A diagnosis also notes risks in the settings of running services, which have the [codes of `check`](check.md). [Limits](../limits.md) has the thresholds of the findings.',
  'Two conditions hold for every suggested command. One that replaces the tasks of a service with local data must keep them on the node that has the data, and adds a constraint if that node is known. One that restarts a manager’s engine must leave the other managers, if there are any, their quorum.',
  '## Findings',
  ...sections(Object.entries(doctorPages), 'doctor'),
];

export const labCodes = (): string[] => [
  '`swarmscope lab trace` and `swarmscope lab dns` name these causes when a request goes wrong in a simulated swarm. A scenario test can expect one with the key `cause`. If you have only a symptom, start with [Network troubles](../network-troubles.md).',
  '## Causes',
  ...sections(Object.entries(labPages), 'lab'),
];

const objectionsOf = (level: Level) =>
  sections(Object.entries(objectionPages).filter(([, page]) => page.level === level));

export const planCodes = (): string[] => [
  'A problem of [`swarmscope plan`](../plan.md) is a [failure](#failures), [harm](#harm) or a [doubt](#doubts). If you intend its effect, accept it with `--accept CODE:SERVICE`. A plan also makes [remarks](#remarks), and gives the results of [connections](connections.md).',
  '## Failures',
  'A failure means that the deployment wouldn’t work, and gives the exit status 1. When a task or an update would fail, the problem has a [code of `doctor`](doctor.md) or a [code of `check`](check.md). An error of `check` is a failure if it keeps a new task from running.',
  ...objectionsOf('failure'),
  '## Harm',
  'Harm means that the deployment would break something, even if all its tasks run. It gives the exit status 1 with `--fail-on harm` or `--fail-on doubt`. Errors in the files and broken connections count only if the deployment introduces them. Such an error keeps its [code of `check`](check.md).',
  ...objectionsOf('harm'),
  '## Doubts',
  'A doubt is a specific part of the change that the plan couldn’t check. It gives the exit status 1 only with `--fail-on doubt`, or its short form `--strict`. A setting raises no doubt if a task already runs with it.',
  ...objectionsOf('doubt'),
  '## Remarks',
  'These warnings and assumptions never change the exit status. `--format json` shows their codes. The same holds for a host name or a log server that matches no service, but may exist outside the swarm. With `--fail-on doubt`, a specific doubt about the same change still fails the plan.',
  ...sections(Object.entries(remarkPages)),
];

const connectionsWith = (result: ConnectionPage['result']) =>
  sections(Object.entries(connectionPages).filter(([, page]) => page.result === result));

export const connectionCodes = (): string[] => [
  'Swarmscope tests the [connections that your stacks declare](../connections.md) on a copy of the swarm. A connection’s code, which `swarmscope connections` prints in square brackets, says why it [fails](#fails), is only [partly checked](#partly-checked) or is [not checked](#not-checked). This page lists each code under its usual result.',
  '## Works',
  'The connection reached the intended service. Most such connections have no code.',
  ...connectionsWith('works'),
  '## Fails',
  'The connection didn’t reach the intended service. A failure may also have one of the [codes of network traces](lab.md).',
  ...connectionsWith('fails'),
  '## Partly checked',
  'Nothing failed, but Swarmscope couldn’t test every step. In JSON, such a connection has `"result": "works"` and `"isPartial": true`. It has no code if the only open question is whether the server listens on the port.',
  ...connectionsWith('partly checked'),
  '## Not checked',
  'Swarmscope has no evidence that the connection works, and none that it fails. Some reasons have a message but no code.',
  ...connectionsWith('not checked'),
];
