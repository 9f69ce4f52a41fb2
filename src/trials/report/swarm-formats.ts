// Draws the report of a running swarm in the forms that `doctor` was released with.

import { escapeMarkdown, markdownCode } from '../../formats/markdown';
import { english } from '../../formats/message';
import { escapeCiCommands, oneLine } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { plainPalette } from '../../formats/palette';
import { alignTabs } from '../../formats/tabs';
import { causeOf } from '../../rules/codes';
import type { JudgedSwarm } from '../doctor/judged';
import { severityOf } from '../doctor/judged';
import type { Report, ReportTable } from './report';
import { paragraphs } from './text';

export function swarmText({ title, basis, problems, tables = [], sections }: Report, palette = plainPalette): string {
  const text = paragraphs([
    [palette.strong(title), ...basis.swarm.map((fact) => `  ${fact}`)],
    ...problems.map(({ severity, mood, code, message, evidence = [], fix, command }) => [
      `${palette[mood](`${severity}:`)} ${message} ${palette.quiet(`[${code}]`)}`,
      ...evidence.map((fact) => `  ${fact}`),
      `  ${palette.good('Fix:')} ${fix}`,
      ...(command ? [`    ${palette.place(command)}`] : []),
    ]),
    ...tables.map((table) => tableText(table, palette)),
    ...sections.map((section) => [
      palette.strong(section.title),
      ...section.entries.map(({ message }) => `  - ${message}`),
    ]),
  ]);
  return escapeCiCommands(text);
}

function tableText({ title, header, rows, legend }: ReportTable, palette: Palette): string[] {
  const body = rows.flatMap((row) =>
    Array.from({ length: Math.max(...row.map(({ length }) => length)) }, (_, at) =>
      row.map((lines) => lines[at] ?? ''),
    ),
  );
  const aligned = alignTabs([header, ...body].map((cells) => `${cells.join('\t')}\n`).join(''), {
    least: 0,
    padding: 2,
  });
  return [palette.strong(title), ...[...aligned.trimEnd().split('\n'), legend].map((text) => `  ${text.trimEnd()}`)];
}

/** Escapes Markdown, but leaves punctuation that is harmless within a line, so that the source stays readable. */
const prose = (text: string): string =>
  escapeMarkdown(text).replace(/\\(.)/g, (escaped, sign: string) => ('.-:()+'.includes(sign) ? sign : escaped));

export function swarmMarkdown({ title, basis, problems, tables = [], sections }: Report): string {
  const text = paragraphs([
    [`### ${prose(title)}`],
    basis.swarm.map((fact) => `- ${prose(fact)}`),
    ...problems.map(({ severity, code = '', message, evidence = [], fix = '', command }) => [
      `**${severity}** ${markdownCode(code)}: ${prose(message)}\n`,
      ...evidence.map((fact) => `- ${markdownCode(fact)}`),
      `- **Fix:** ${prose(fix)}${command ? ` ${markdownCode(command)}` : ''}`,
    ]),
    ...tables.map(tableMarkdown),
    ...sections.map((section) => [
      `#### ${section.title}\n`,
      ...section.entries.map(({ message }) => `- ${prose(message)}`),
    ]),
  ]);
  return escapeCiCommands(text);
}

function tableMarkdown({ title, header, rows, legend }: ReportTable): string[] {
  const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return [
    `#### ${prose(title)}\n`,
    row(header.map(prose)),
    row(header.map(() => '---')),
    ...rows.map((cells) => row(cells.map((lines) => lines.map(prose).join('<br>')))),
    `\n${prose(legend)}`,
  ];
}

/** Returns the report as JSON data. The second line of a `fix` is its command. */
export function swarmData({ judgements, unchecked, examined, requests, whatIf, probe }: JudgedSwarm) {
  const problems = judgements.map((judgement) => ({ ...judgement.problem, severity: severityOf(judgement) }));
  return {
    findings: problems.map(({ code, severity, subject, message, evidence, fix, command, affects }) => ({
      code,
      severity,
      subject: subject.name,
      message: english(message),
      evidence: evidence.map(english),
      fix: oneLine(english(fix)).replaceAll('\t', ' ') + (command ? `\n${oneLine(command)}` : ''),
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
