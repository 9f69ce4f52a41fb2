import { mermaidBlock } from '../map/mermaid';
import { touchedMap } from '../map/plan-map';
import { gateSummary, marksOf } from './marks';
import type { Gate, Objection } from './objections';
import { defaultGate } from './objections';
import type { Plan } from './plan';
import { acceptHint, changeText, fieldText, groupWaitingTasks, outageText, planText, verdictText } from './text';
import {
  brokenConnectionsOf,
  defaultedCode,
  doubtEntries,
  emptiedCode,
  flawsOf,
  otherConnectionChanges,
  outagesOf,
  unexplainedNames,
  unexplainedTasks,
  warningTexts,
} from './verdict';

/** GitHub rejects comments over 65,536 characters. This limit leaves room for a few lines around the plan. */
export const maxCharacters = 62_000;

interface Detail {
  readonly whole: boolean;
  readonly values: boolean;
  readonly picture: readonly string[];
  /** The maximum length of each list after the section "Not checked". `first` limits the lists up to that section. */
  readonly later: number;
  readonly first: number;
}

/** Formats a plan as a pull request comment. An oversized plan loses its details first. */
export function planMarkdown(plan: Plan, gate: Gate = defaultGate): string {
  const picture = mermaidBlock(touchedMap([plan]));
  let detail: Detail = { whole: true, values: true, picture, later: 4_096, first: 4_096 };
  for (;;) {
    const text = markdown(plan, gate, detail);
    if (text.length <= maxCharacters || detail.first === 1) return text;
    if (detail.whole) detail = { ...detail, whole: false };
    else if (detail.values) detail = { ...detail, values: false };
    else if (detail.later > 4) detail = { ...detail, later: detail.later / 2 };
    else if (detail.picture.length > 0) detail = { ...detail, picture: [] };
    else detail = { ...detail, first: detail.first / 2 };
  }
}

function markdown(plan: Plan, gate: Gate, { whole, values, picture, later, first }: Detail): string {
  const { stack, refusal, services = [], objects, warnings = [], connectionNotes = [] } = plan;
  const { failures = [], assumed = [], refusalNotes = [], leftData = [], unusedData = [] } = plan;
  const cut = (text: string) => (values || text.length <= 400 ? text : `${text.slice(0, 400)}…`);
  const code = (text: string) => codeSpan(cut(text));
  const prose = (text: string) => escapeMarkdown(cut(text));
  const some = (head: readonly string[], lines: readonly string[], most: number): string[] =>
    lines.length === 0
      ? []
      : [...head, ...lines.slice(0, most), '', ...(lines.length > most ? [`and ${lines.length - most} more`, ''] : [])];
  const list = (title: string, items: readonly string[], most: number) =>
    some(
      title ? [`**${title}**`, ''] : [],
      items.map((item) => `- ${item}`),
      most,
    );
  const rows = services
    .filter(({ change }) => change !== 'none')
    .map((service) => {
      const cells = [
        code(service.service),
        prose(changeText(service)),
        values ? service.fields.map((field) => code(fieldText(field))).join('<br>') : '…',
      ];
      // A pipe ends a table cell even inside a code span.
      return `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
    });
  const marks = marksOf(plan, gate);
  const markOf = (entry: object) => (marks.has(entry) ? `**${code(marks.get(entry) ?? '')}**` : '');
  const item = (entry: object, ...parts: (string | undefined)[]) => [...parts, markOf(entry)].filter(Boolean).join(' ');
  // Marked entries come first, so that a shortened list keeps them.
  const markedFirst = <Entry extends object>(entries: readonly Entry[]) =>
    entries.toSorted((a, b) => Number(marks.has(b)) - Number(marks.has(a)));
  const items = (entries: readonly Pick<Objection, 'message' | 'place' | 'fix'>[]) =>
    markedFirst(entries).map((entry) =>
      item(entry, entry.place && code(entry.place), prose(entry.message), prose(entry.fix ?? '')),
    );
  const flaws = (severity: 'error' | 'warning') =>
    markedFirst(flawsOf(plan, severity)).map((flaw) =>
      item(flaw, code(`${flaw.file}:${flaw.line}`), prose(flaw.message)),
    );
  const connections = (areNew: boolean) => items(brokenConnectionsOf(plan, areNew));
  const warningsWith = (wanted: string) => items(warnings.filter((warning) => warning.code === wanted));
  const { accepted, blocking } = gateSummary(plan, gate);

  const same = services.length - rows.length;
  const waiting = groupWaitingTasks(unexplainedTasks(plan)).map(({ tasks: [task, ...others], more }) => {
    const rest = others.length + more;
    return `${code(`${task!.service}.${task!.slot}`)}${rest > 0 ? ` and ${rest} more` : ''} would not run: ${code(task!.message)}`;
  });
  return [
    `### ${code(stack)}: ${verdictText(plan, gate)}`,
    '',
    ...(refusal === undefined
      ? []
      : [fenced(cut(refusal)), '', markOf(plan), '', ...list('', refusalNotes.map(prose), first)]),
    ...list('Warning: emptied values', warningsWith(emptiedCode), first),
    ...list('Warning: defaults replace values', warningsWith(defaultedCode), first),
    ...list(
      '',
      failures.map((failure) =>
        item(failure, prose(failure.message), ...failure.evidence.slice(0, 2).map(code), prose(failure.fix)),
      ),
      first,
    ),
    ...list('Connections that would fail', connections(true), first),
    ...list('Connections that change', items(otherConnectionChanges(plan)), first),
    ...list('Connections that fail already', connections(false), first),
    ...some([], picture, picture.length),
    ...some(
      [],
      connectionNotes.map((note) => `${prose(note)}  `),
      first,
    ),
    ...list('Data stays behind', items(leftData), first),
    ...list('Data that no task uses afterwards', items(unusedData), first),
    ...list(
      'Goes down',
      outagesOf(plan).map((outage) => `${code(outage.service)} ${outageText(outage)}`),
      first,
    ),
    ...list('Not checked', [...items(doubtEntries(plan)), ...assumed.map((line) => `assumed: ${code(line)}`)], first),
    ...list('Wrong in the files', flaws('error'), later),
    ...list(
      'Warnings',
      [
        ...flaws('warning'),
        ...warningTexts(plan).others.map(prose),
        ...unexplainedNames(plan).map(({ name, from }) => `${code(name)} would no longer resolve from ${code(from)}`),
      ],
      later,
    ),
    ...list('Accepted', accepted.map(code), first),
    ...(blocking.length > 0 ? [`${acceptHint} ${code(`--accept ${blocking[0]}`)}.`, ''] : []),
    ...some(['| Service | Change | Values |', '| --- | --- | --- |'], rows, later),
    ...list(
      '',
      [
        ...waiting,
        ...objects.flatMap(({ kind, name, change }) => (kind === 'service' ? [] : `${kind} ${code(name)}: ${change}`)),
      ],
      later,
    ),
    ...(same > 0 && rows.length > 0 ? [`${same} service${same === 1 ? ' stays' : 's stay'} unchanged.`, ''] : []),
    ...(whole
      ? ['<details><summary>The whole plan</summary>', '', fenced(planText(plan, gate)), '', '</details>']
      : ['Details are left out to fit a comment. `--format text` prints them all.']),
    '',
  ].join('\n');
}

/** Escapes tags, links, mentions and emphasis. Underscores inside words are already safe. */
export const escapeMarkdown = (text: string): string =>
  text.replace(/[&<>[\]`*\\~$]|(?<![a-z\d])[_@]|_(?![a-z\d])/gi, (char) =>
    char === '@' ? '@&#8203;' : `&#${char.charCodeAt(0)};`,
  );

/** Wraps text in a code span, using more backticks than any run in the text. */
export function codeSpan(text: string): string {
  const longest = Math.max(0, ...[...text.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  const pad = longest > 0 ? ' ' : '';
  return `${fence}${pad}${text.replaceAll('\n', ' ')}${pad}${fence}`;
}

function fenced(text: string): string {
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}\n${text.trimEnd()}\n${fence}`;
}
