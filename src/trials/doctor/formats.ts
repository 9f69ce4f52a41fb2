import type { SwarmProblem } from '../../diagnosis';
import { groupBy } from '../../formats/collections';
import { escapeMarkdown, markdownCode } from '../../formats/markdown';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import { escapeCiCommands, oneLine } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { plainPalette } from '../../formats/palette';
import { alignTabs } from '../../formats/tabs';
import { shortList } from '../../observation/finding';
import { causeOf } from '../../rules/codes';
import type { Report } from './report';
import type { Table } from './sections';
import { headlineOf, tablesOf } from './sections';

const line = (message: Message): string => oneLine(english(message)).replaceAll('\t', ' ');
const troublesOf = ({ findings }: Report): SwarmProblem[] => findings.filter(({ severity }) => severity !== 'note');
const blocks = (all: readonly (readonly string[])[]): string =>
  escapeCiCommands(
    `${all
      .filter((block) => block.length > 0)
      .map((block) => block.join('\n'))
      .join('\n\n')}\n`,
  );
const titled = (title: string, lines: readonly string[]): string[] => (lines.length > 0 ? [title, ...lines] : []);

/** Returns one line for each kind of note. */
function notesOf({ findings }: Report): string[] {
  return [
    ...groupBy(
      findings.filter(({ severity }) => severity === 'note'),
      ({ code }) => code,
    ).values(),
  ].map(
    ([first, ...others]) =>
      line(first!.message) +
      (others.length > 0
        ? oneLine(
            ` The same goes for ${shortList(
              others.map(({ subject }) => subject.name),
              3,
            )}.`,
          )
        : ''),
  );
}

/** Returns a line for each open question, and one for all standing limits. */
function listUnchecked({ unchecked }: Report): string[] {
  const questions = unchecked.filter(({ topic }) => !topic).map(line);
  const topics = unchecked.flatMap(({ topic }) => (topic ? line(topic) : [])).join('; ');
  return topics ? [...questions, `${topics.charAt(0).toUpperCase()}${topics.slice(1)}.`] : questions;
}

export function reportText(report: Report, palette = plainPalette): string {
  const styles = { error: palette.bad, warning: palette.warn, note: palette.quiet };
  const item = (text: string) => `  - ${text}`;
  return blocks([
    [palette.strong(line(headlineOf(report))), ...(report.requests ?? []).map((fact) => `  ${line(fact)}`)],
    ...troublesOf(report).map(({ severity, code, message, evidence, fix, command }) => [
      `${styles[severity](`${severity}:`)} ${line(message)} ${palette.quiet(`[${code}]`)}`,
      ...evidence.map((fact) => `  ${line(fact)}`),
      `  ${palette.good('Fix:')} ${line(fix)}`,
      ...(command ? [`    ${palette.place(oneLine(command))}`] : []),
    ]),
    ...tablesOf(report).map((table) => tableText(table, palette)),
    titled(palette.strong('Notes'), notesOf(report).map(item)),
    titled(palette.strong('Not checked'), listUnchecked(report).map(item)),
  ]);
}

function tableText({ title, header, rows, legend }: Table, palette: Palette): string[] {
  const body = rows.flatMap((row) =>
    Array.from({ length: Math.max(...row.map(({ lines }) => lines.length)) }, (_, at) =>
      row.map(({ lines }) => (lines[at] ? line(lines[at]) : '')),
    ),
  );
  const aligned = alignTabs([header.map(line), ...body].map((cells) => `${cells.join('\t')}\n`).join(''), {
    least: 0,
    padding: 2,
  });
  return [
    palette.strong(line(title)),
    ...[...aligned.trimEnd().split('\n'), line(legend)].map((text) => `  ${text.trimEnd()}`),
  ];
}

/** Escapes Markdown, but leaves punctuation that is harmless within a line, so that the source stays readable. */
const prose = (text: string): string =>
  escapeMarkdown(text).replace(/\\(.)/g, (escaped, sign: string) => ('.-:()+'.includes(sign) ? sign : escaped));

export function reportMarkdown(report: Report): string {
  const text = (message: Message) => prose(line(message));
  const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return blocks([
    [`### ${text(headlineOf(report))}`],
    (report.requests ?? []).map((fact) => `- ${text(fact)}`),
    ...troublesOf(report).map((finding) => [
      `**${finding.severity}** ${markdownCode(finding.code)}: ${text(finding.message)}\n`,
      ...finding.evidence.map((evidence) => `- ${markdownCode(line(evidence))}`),
      `- **Fix:** ${text(finding.fix)}${finding.command ? ` ${markdownCode(oneLine(finding.command))}` : ''}`,
    ]),
    ...tablesOf(report).map(({ title, header, rows, legend }) => [
      `#### ${text(title)}\n`,
      row(header.map(text)),
      row(header.map(() => '---')),
      ...rows.map((cells) => row(cells.map(({ lines }) => lines.map(text).join('<br>')))),
      `\n${text(legend)}`,
    ]),
    titled(
      '#### Notes\n',
      notesOf(report).map((note) => `- ${prose(note)}`),
    ),
    titled(
      '#### Not checked\n',
      listUnchecked(report).map((item) => `- ${prose(item)}`),
    ),
  ]);
}

/** Returns the report as JSON data. The second line of a `fix` is its command. */
export function reportData({ findings, unchecked, examined, requests, whatIf, probe }: Report) {
  return {
    findings: findings.map(({ code, severity, subject, message, evidence, fix, command, affects }) => ({
      code,
      severity,
      subject: subject.name,
      message: english(message),
      evidence: evidence.map(english),
      fix: line(fix) + (command ? `\n${oneLine(command)}` : ''),
      page: causeOf({ code })?.page.manual,
      affects: affects?.map(({ title }) => english(title)),
    })),
    unchecked: unchecked.map(english),
    requests: requests?.map(english),
    examined: examined ?? null,
    whatIf: whatIf?.map((loss) => ({
      ...loss,
      noPlace: loss.noPlace.map(({ service, reason }) => ({ service, reason: english(reason) })),
    })),
    probe,
  };
}
