import { oneLine, withoutCommands } from '../formats/one-line';
import type { Diagnostic, Fix } from '../stack/checks';
import { english, grouped, pages, pageText } from '../stack/checks';
import { shownFix } from '../stack/checks/shown-fix';
import type { SourceDocument } from '../stack/yaml/source';

type Documents = ReadonlyMap<string, SourceDocument>;
type Format = (found: readonly Diagnostic[], files: Documents) => string;

export const formats: ReadonlyMap<string, Format> = new Map([
  ['text', text],
  ['json', json],
  ['sarif', sarif],
]);

/** Converts a range to 1-based lines and columns. The end is exclusive. */
function region(files: Documents, file: string, range: { readonly start: number; readonly end: number }) {
  const document = files.get(file)!;
  const start = document.position(range.start);
  const end = document.position(range.end);
  return { line: start.line, column: start.column, endLine: end.line, endColumn: end.column };
}

/** Formats each diagnostic on one line, as compilers do, followed by its first fix. */
function text(all: readonly Diagnostic[], files: Documents): string {
  const found = grouped(all);
  const lines = found.map((one) => {
    const { line, column } = region(files, one.file, one.range);
    const first = one.fixes[0] && shownFix(files.get(one.file)!, one.fixes[0]);
    const fix = first ? `\n    ${first.isSecondChoice ? 'or' : 'fix'}: ${oneLine(english(first.title))}` : '';
    const message = oneLine(english(one.message));
    return `${oneLine(one.file)}:${line}:${column}: ${one.severity}: ${message} [${one.code}]${fix}\n`;
  });
  const count = (severity: Diagnostic['severity'], word: string) => {
    const number = found.filter((one) => one.severity === severity).length;
    return `${number} ${word}${number === 1 ? '' : 's'}`;
  };
  const where = `${files.size} file${files.size === 1 ? '' : 's'}`;
  return `${withoutCommands(lines.join(''))}${count('error', 'error')}, ${count('warning', 'warning')}, ${count('information', 'note')} in ${where}\n`;
}

function json(found: readonly Diagnostic[], files: Documents): string {
  const diagnostics = found.map((one) => ({
    file: one.file,
    ...region(files, one.file, one.range),
    severity: one.severity,
    code: one.code,
    message: english(one.message),
    ...(one.fixes[0] ? { fix: fixed(files, one.file, one.fixes[0]) } : {}),
  }));
  return `${JSON.stringify({ diagnostics }, null, 2)}\n`;
}

function fixed(files: Documents, file: string, whole: Fix) {
  const fix = shownFix(files.get(file)!, whole);
  const edits = fix.edits.map((edit) => ({ ...region(files, file, edit), text: edit.text }));
  return { title: english(fix.title), edits };
}

const levels = { error: 'error', warning: 'warning', information: 'note' } as const;

/** Formats diagnostics as SARIF 2.1.0, which code hosts show beside the changed lines. */
function sarif(found: readonly Diagnostic[], files: Documents): string {
  const codes = [...new Set(found.map((one) => one.code))].sort();
  const rules = codes.map((code) => ({
    id: code,
    shortDescription: { text: pages[code as keyof typeof pages].title },
    help: { text: pageText(code)!, markdown: pageText(code)! },
  }));
  const physical = (file: string, range: Diagnostic['range']) => {
    const { line, column, endLine, endColumn } = region(files, file, range);
    return {
      artifactLocation: { uri: encodeURI(file.replaceAll('\\', '/').replace(/^[a-z]:\//i, 'file:///$&')) },
      region: { startLine: line, startColumn: column, endLine, endColumn },
    };
  };
  const results = found.map((one) => ({
    ruleId: one.code,
    ruleIndex: codes.indexOf(one.code),
    level: levels[one.severity],
    message: { text: english(one.message) },
    locations: [{ physicalLocation: physical(one.file, one.range) }],
    relatedLocations: one.related.map(({ file, range, message }) => ({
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
