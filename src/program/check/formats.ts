import { escapeCiCommands, formatJson, oneLine } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { plainPalette } from '../../formats/palette';
import type { Fix } from '../../problems/fix';
import { findFileStep } from '../../problems/fix';
import { stops, toSeverity } from '../../problems/judgement';
import { causeOf } from '../../rules/codes';
import { pageText } from '../../rules/page';
import type { FileProblem } from '../../stack/checks';
import { english } from '../../stack/checks';
import { redactedEdits, redactedTitle } from '../../stack/checks/redacted-fix';
import type { Checked } from '../../stack/fixes/fix-all';
import { chooseFixes, isSafeFix } from '../../stack/fixes/fix-all';
import type { SourceDocument } from '../../stack/yaml/source';
import { counted } from '../../trials/report/counts';
import type { FileJudgement } from '../../trials/report/of-files';
import { countNotes, listFileEntries } from '../../trials/report/of-files';
import { compilerLine, severityStyles } from '../../trials/report/text';
import { excerptLines, newLines } from './excerpt';

type Documents = ReadonlyMap<string, SourceDocument>;
type Format = (found: readonly FileJudgement[], files: Documents, style?: TextStyle) => string;

export interface TextStyle {
  /** If true, notes are listed, and warnings aren't folded. */
  readonly showsNotes?: boolean | undefined;
  /** If true, each error shows its line of the file. */
  readonly showsLines?: boolean;
  /** The number of silenced problems to mention. */
  readonly silenced?: number;
  readonly palette?: Palette;
}

export const checkFormats: Readonly<Record<'text' | 'json' | 'sarif', Format>> = { text, json, sarif };

/** Converts a range to 1-based lines and columns. The end is exclusive. */
function region(files: Documents, file: string, range: { readonly start: number; readonly end: number }) {
  const document = files.get(file)!;
  const start = document.position(range.start);
  const end = document.position(range.end);
  return { line: start.line, column: start.column, endLine: end.line, endColumn: end.column };
}

/** Formats each problem on one line, as compilers do, followed by its first fix. */
function text(all: readonly FileJudgement[], files: Documents, style: TextStyle = {}): string {
  const { palette = plainPalette, showsNotes } = style;
  const entries = listFileEntries(all, showsNotes);
  const onlyCounted = showsNotes ? [] : entries.filter(({ level }) => level === 'note');

  const count = (severity: keyof typeof severityStyles) => {
    const { length } = entries.filter((entry) => toSeverity(entry) === severity);
    return length > 0 ? palette[severityStyles[severity]](counted(length, severity)) : counted(0, severity);
  };
  const where = counted(files.size, 'file');
  const silenced = style.silenced ? ` (${style.silenced} silenced)` : '';

  const lines = [
    ...entries.flatMap((entry) => (onlyCounted.includes(entry) ? [] : entryLines(entry, files, style))),
    `${count('error')}, ${count('warning')}, ${count('note')} in ${where}${silenced}`,
    ...countNotes(onlyCounted),
  ];
  return escapeCiCommands(`${lines.join('\n')}\n`);
}

function entryLines(entry: ReturnType<typeof listFileEntries>[number], files: Documents, style: TextStyle): string[] {
  const { message, affects = [], problem } = entry;
  const { file, range, fixes } = problem;
  const { showsLines = false, palette = plainPalette } = style;
  const document = files.get(file)!;
  const { line, column } = document.position(range.start);

  const place = palette.place(`${oneLine(file)}:${line}:${column}`);
  const lines = [`${place}: ${compilerLine({ ...entry, message: oneLine(message) }, palette)}`];

  const excerpt = showsLines && stops(entry) ? excerptLines(document, range, palette) : [];
  lines.push(...excerpt, ...affects.map((other) => `    ${oneLine(other.message)}`));

  const [fix] = fixes;
  const title = fix ? oneLine(english(redactedTitle(document, fix.title))) : '';
  if (fix) lines.push(`    ${palette.strong(fix.isSecondChoice ? 'or:' : 'fix:')} ${title}`);

  const step = fix && showsLines && findFileStep(fix);
  if (step) lines.push(...newLines(files.get(step.file) ?? document, step.edits, palette));
  return excerpt.length > 0 ? [...lines, ''] : lines;
}

/** Returns the line that says how many problems have a fix. */
export function countFixes(checked: Checked): string {
  const fixes = chooseFixes(checked);
  const safe = fixes.filter(isSafeFix).length;
  const unsafe = fixes.length - safe;

  if (safe === 0) return unsafe > 0 ? `${unsafe} can be fixed with --fix --unsafe-fixes.\n` : '';
  return `${safe} can be fixed with --fix${unsafe > 0 ? `, and ${unsafe} more with --unsafe-fixes` : ''}.\n`;
}

function json(found: readonly FileJudgement[], files: Documents): string {
  const diagnostics = found.map(({ problem, code, level, outcome }) => ({
    file: problem.file,
    ...region(files, problem.file, problem.range),
    severity: level === 'note' ? 'information' : toSeverity({ level, outcome }),
    level,
    isBlocking: stops({ outcome }),
    code,
    message: english(problem.message),
    ...(problem.fixes[0] ? { fix: fixed(files, problem.file, problem.fixes[0]) } : {}),
  }));
  return formatJson({ diagnostics });
}

function fixed(files: Documents, own: string, fix: Fix) {
  const { file = own, edits: whole = [] } = findFileStep(fix) ?? {};
  const document = files.get(file)!;
  const edits = redactedEdits(document, whole).map((edit) => ({ ...region(files, file, edit), text: edit.text }));
  return { title: english(redactedTitle(document, fix.title)), file, isSafe: fix.isSafe ?? false, edits };
}

/** Formats problems as SARIF 2.1.0, which code hosts show beside the changed lines. */
function sarif(found: readonly FileJudgement[], files: Documents): string {
  const codes = [...new Set(found.map(({ code }) => code))].sort();
  const rules = codes.map((code) => ({
    id: code,
    shortDescription: { text: causeOf({ code })?.page.title },
    fullDescription: { text: causeOf({ code })?.page.what },
    help: { text: pageText(code)!, markdown: pageText(code)! },
  }));
  const physical = (file: string, range: FileProblem['range']) => {
    const { line, column, endLine, endColumn } = region(files, file, range);
    return {
      artifactLocation: { uri: encodeURI(file.replaceAll('\\', '/').replace(/^[a-z]:\//i, 'file:///$&')) },
      region: { startLine: line, startColumn: column, endLine, endColumn },
    };
  };
  const results = found.map(({ problem, code, level, outcome }) => ({
    ruleId: code,
    ruleIndex: codes.indexOf(code),
    level: toSeverity({ level, outcome }),
    properties: { level },
    message: { text: english(problem.message) },
    locations: [{ physicalLocation: physical(problem.file, problem.range) }],
    relatedLocations: problem.related.map(({ file, range, message }) => ({
      physicalLocation: physical(file, range),
      message: { text: english(message) },
    })),
  }));
  const driver = { name: 'swarmscope', informationUri: 'https://docs.docker.com/engine/swarm/stack-deploy/', rules };
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'utf16CodeUnits', results }],
  };
  return formatJson(log);
}
