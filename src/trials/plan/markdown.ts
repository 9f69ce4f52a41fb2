import type { Plan } from './plan';
import { changeText, fieldText, groupWaitingTasks, outageText, planText, verdictText } from './text';
import { brokenConnectionsOf, flawsOf, outagesOf, unexplainedNames, unexplainedTasks, warningTexts } from './verdict';

/** GitHub rejects comments over 65,536 characters. This limit leaves room for a few lines around the plan. */
const maxCharacters = 62_000;

interface Detail {
  readonly whole: boolean;
  readonly values: boolean;
  /** The maximum length of each list after the section "Not checked". `first` limits the lists up to that section. */
  readonly later: number;
  readonly first: number;
}

/** Formats a plan as a pull request comment. An oversized plan loses its details first. */
export function planMarkdown(plan: Plan): string {
  let detail: Detail = { whole: true, values: true, later: 4_096, first: 4_096 };
  for (;;) {
    const text = markdown(plan, detail);
    if (text.length <= maxCharacters || detail.first === 1) return text;
    if (detail.whole) detail = { ...detail, whole: false };
    else if (detail.values) detail = { ...detail, values: false };
    else if (detail.later > 4) detail = { ...detail, later: detail.later / 2 };
    else detail = { ...detail, first: detail.first / 2 };
  }
}

function markdown(plan: Plan, { whole, values, later, first }: Detail): string {
  const { stack, refusal, services = [], objects, doubts, connectionNotes = [] } = plan;
  const { failures = [], assumed = [], refusalNotes = [], leftData = [] } = plan;
  const warnings = warningTexts(plan);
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
  const flaws = (severity: 'error' | 'warning') =>
    flawsOf(plan, severity).map(({ file, line, message }) => `${code(`${file}:${line}`)} ${prose(message)}`);
  const connections = (areNew: boolean) =>
    brokenConnectionsOf(plan, areNew).map(({ message, place, fix }) =>
      [...(place ? [code(place)] : []), prose(message), prose(fix)].join(' ').trimEnd(),
    );
  const same = services.length - rows.length;
  const waiting = groupWaitingTasks(unexplainedTasks(plan)).map(({ tasks: [task, ...others], more }) => {
    const rest = others.length + more;
    return `${code(`${task!.service}.${task!.slot}`)}${rest > 0 ? ` and ${rest} more` : ''} would not run: ${code(task!.message)}`;
  });
  return [
    `### ${code(stack)}: ${verdictText(plan)}`,
    '',
    ...(refusal === undefined ? [] : [fenced(cut(refusal)), '', ...list('', refusalNotes.map(prose), first)]),
    ...list('Warning: emptied values', warnings.emptied.map(prose), first),
    ...list('Warning: defaults replace values', warnings.defaulted.map(prose), first),
    ...list(
      '',
      failures.map(({ message, evidence, fix }) =>
        [prose(message), ...evidence.slice(0, 2).map(code), prose(fix)].join(' ').trimEnd(),
      ),
      first,
    ),
    ...list('Connections that would fail', connections(true), first),
    ...list('Connections that fail already', connections(false), first),
    ...some(
      [],
      connectionNotes.map((note) => `${prose(note)}  `),
      first,
    ),
    ...list(
      'Data stays behind',
      leftData.map(({ message }) => prose(message)),
      first,
    ),
    ...list(
      'Goes down',
      outagesOf(plan).map((outage) => `${code(outage.service)} ${outageText(outage)}`),
      first,
    ),
    ...list('Not checked', [...doubts.map(prose), ...assumed.map((line) => `assumed: ${code(line)}`)], first),
    ...list('Wrong in the files', flaws('error'), later),
    ...list(
      'Warnings',
      [
        ...warnings.others.map(prose),
        ...flaws('warning'),
        ...unexplainedNames(plan).map(({ name, from }) => `${code(name)} would no longer resolve from ${code(from)}`),
      ],
      later,
    ),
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
      ? ['<details><summary>The whole plan</summary>', '', fenced(planText(plan)), '', '</details>']
      : ['Details are left out to fit a comment. `--format text` prints them all.']),
    '',
  ].join('\n');
}

/** Escapes tags, links, mentions and emphasis. Underscores inside words are already safe. */
const escapeMarkdown = (text: string) =>
  text.replace(/[&<>[\]`*\\~$]|(?<![a-z\d])[_@]|_(?![a-z\d])/gi, (char) =>
    char === '@' ? '@&#8203;' : `&#${char.charCodeAt(0)};`,
  );

/** Wraps text in a code span, using more backticks than any run in the text. */
function codeSpan(text: string): string {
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
