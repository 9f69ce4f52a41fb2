import { say } from '../../formats/message';
import { escapeCiCommands, oneLine } from '../../formats/one-line';
import type { Palette } from '../../formats/palette';
import { plainPalette } from '../../formats/palette';
import { releasedSeverity } from '../../problems/problem';
import { groupDiagnostics } from '../../rules/check/grouping';
import { isAboutNodeData, nodeDataMessage, oneNodeAdvice } from '../../rules/check/node-data';
import { causeOf } from '../../rules/codes';
import { pageText } from '../../rules/page';
import type { FileProblem, Fix } from '../../stack/checks';
import { english } from '../../stack/checks';
import { redactedFix, redactedTitle } from '../../stack/checks/redacted-fix';
import type { Checked } from '../../stack/fixes/fix-all';
import { chooseFixes, isSafeFix } from '../../stack/fixes/fix-all';
import type { SourceDocument } from '../../stack/yaml/source';
import { excerptLines, newLines } from './excerpt';

type Documents = ReadonlyMap<string, SourceDocument>;
type Format = (found: readonly FileProblem[], files: Documents, style?: TextStyle) => string;

export interface TextStyle {
  /** If true, notes are only listed by code in a closing line. */
  readonly hidesNotes?: boolean;
  /** If true, each error shows its line of the file. */
  readonly showsLines?: boolean;
  /** If true, the warnings about data on one node are one problem. */
  readonly joinsNodeData?: boolean;
  /** The number of silenced findings to mention. */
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

const severityStyles = { error: 'bad', warning: 'warn', note: 'quiet' } as const;

/** Formats each diagnostic on one line, as compilers do, followed by its first fix. */
function text(all: readonly FileProblem[], files: Documents, style: TextStyle = {}): string {
  const { hidesNotes = false, palette = plainPalette } = style;
  const found = style.joinsNodeData ? joinNodeData(all, files) : groupDiagnostics(all);
  const isHidden = ({ severity }: FileProblem) => hidesNotes && severity === 'note';
  const lines = found.filter((one) => !isHidden(one)).flatMap((one) => diagnosticLines(one, files, style));

  const count = (severity: FileProblem['severity'], word: string) => {
    const number = found.filter((diagnostic) => diagnostic.severity === severity).length;
    const counted = `${number} ${word}${number === 1 ? '' : 's'}`;
    return number > 0 ? palette[severityStyles[severity]](counted) : counted;
  };
  const where = `${files.size} file${files.size === 1 ? '' : 's'}`;
  const silenced = style.silenced ? ` (${style.silenced} silenced)` : '';
  lines.push(
    `${count('error', 'error')}, ${count('warning', 'warning')}, ${count('note', 'note')} in ${where}${silenced}`,
  );

  const codes = [...new Set(found.filter(isHidden).map(({ code }) => code))];
  if (codes.length > 0) lines.push(`Notes: ${codes.join(', ')}. Add --notes to see them.`);
  return escapeCiCommands(`${lines.join('\n')}\n`);
}

function joinNodeData(all: readonly FileProblem[], files: Documents): FileProblem[] {
  const isJoined = (finding: FileProblem) => finding.severity === 'warning' && isAboutNodeData(finding);
  const others = groupDiagnostics(all.filter((finding) => !isJoined(finding)));
  const joined = all.filter(isJoined);

  const [first, second] = joined;
  if (!first) return others;
  if (!second) return [...others, { ...first, message: say('{0} {1}', [first.message], [oneNodeAdvice]) }];

  const places = joined.map(({ file, range }) => `${file}:${region(files, file, range).line}`);
  return [...others, { ...first, message: nodeDataMessage(places), fixes: [] }];
}

function diagnosticLines(diagnostic: FileProblem, files: Documents, style: TextStyle): string[] {
  const { file, range, severity, code, message, fixes } = diagnostic;
  const { showsLines = false, palette = plainPalette } = style;
  const document = files.get(file)!;
  const { line, column } = document.position(range.start);

  const place = palette.place(`${oneLine(file)}:${line}:${column}`);
  const level = palette.strong(palette[severityStyles[severity]](releasedSeverity(severity)));
  const lines = [`${place}: ${level}: ${oneLine(english(message))} ${palette.quiet(`[${code}]`)}`];

  const excerpt = showsLines && severity === 'error' ? excerptLines(document, range, palette) : [];
  lines.push(...excerpt);

  const [fix] = fixes;
  const title = fix ? oneLine(english(redactedTitle(document, fix.title))) : '';
  if (fix) lines.push(`    ${palette.strong(fix.isSecondChoice ? 'or:' : 'fix:')} ${title}`);
  if (fix && showsLines) lines.push(...newLines(files.get(fix.file ?? file) ?? document, fix.edits, palette));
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

function json(found: readonly FileProblem[], files: Documents): string {
  const diagnostics = found.map((diagnostic) => ({
    file: diagnostic.file,
    ...region(files, diagnostic.file, diagnostic.range),
    severity: releasedSeverity(diagnostic.severity),
    code: diagnostic.code,
    message: english(diagnostic.message),
    ...(diagnostic.fixes[0] ? { fix: fixed(files, diagnostic.file, diagnostic.fixes[0]) } : {}),
  }));
  return `${JSON.stringify({ diagnostics }, null, 2)}\n`;
}

function fixed(files: Documents, own: string, whole: Fix) {
  const { file = own, isSafe = false } = whole;
  const fix = redactedFix(files.get(file)!, whole);
  const edits = fix.edits.map((edit) => ({ ...region(files, file, edit), text: edit.text }));
  return { title: english(fix.title), file, isSafe, edits };
}

/** Formats diagnostics as SARIF 2.1.0, which code hosts show beside the changed lines. */
function sarif(found: readonly FileProblem[], files: Documents): string {
  const codes = [...new Set(found.map((diagnostic) => diagnostic.code))].sort();
  const rules = codes.map((code) => ({
    id: code,
    shortDescription: { text: causeOf({ code })?.page.title },
    help: { text: pageText(code)!, markdown: pageText(code)! },
  }));
  const physical = (file: string, range: FileProblem['range']) => {
    const { line, column, endLine, endColumn } = region(files, file, range);
    return {
      artifactLocation: { uri: encodeURI(file.replaceAll('\\', '/').replace(/^[a-z]:\//i, 'file:///$&')) },
      region: { startLine: line, startColumn: column, endLine, endColumn },
    };
  };
  const results = found.map((diagnostic) => ({
    ruleId: diagnostic.code,
    ruleIndex: codes.indexOf(diagnostic.code),
    level: diagnostic.severity,
    message: { text: english(diagnostic.message) },
    locations: [{ physicalLocation: physical(diagnostic.file, diagnostic.range) }],
    relatedLocations: diagnostic.related.map(({ file, range, message }) => ({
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
  return `${JSON.stringify(log, null, 2)}\n`;
}
