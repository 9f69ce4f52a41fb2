import { formatDuration } from '../../../formats/duration';
import { escapeCiCommands, oneLineIn } from '../../../formats/one-line';

/** A position in a file. Both numbers start at 1. */
interface Line {
  readonly line: number;
  readonly column: number;
}

/** The test results of one scenario file. Times are virtual milliseconds. */
export interface ScenarioResult {
  readonly file: string;
  readonly tests: readonly (Line & {
    readonly name: string;
    readonly took: number;
    readonly failure?: Line & { readonly message: string; readonly at: number };
    /** The questions about the services that run only by a guess. */
    readonly notChecked?: readonly string[] | undefined;
  })[];
  /** The errors that kept the file from running. */
  readonly problems: readonly (Line & { readonly message: string })[];
}

type Test = ScenarioResult['tests'][number];

/** A test that passes only with a stand-in in place of a service has neither passed nor failed. */
export const isUndecided = ({ failure, notChecked = [] }: { failure?: unknown; notChecked?: readonly unknown[] }) =>
  !failure && notChecked.length > 0;

function describeOutcome(test: Test): string {
  if (test.failure) return 'FAILED';
  return isUndecided(test) ? 'UNSURE' : 'ok    ';
}

const durationText = (milliseconds: number) => formatDuration(Math.round(milliseconds / 100) * 1e8);

/** Formats results as text: a line for each test, each failure with its position, and the totals. */
export function textReport(results: readonly ScenarioResult[]): string {
  const lines: string[] = [];
  for (const { file, tests, problems } of oneLineIn(results)) {
    lines.push(file);
    for (const { line, column, message } of problems) lines.push(`  ${file}:${line}:${column}: ${message}`);
    for (const test of tests) {
      const { name, took, failure, notChecked = [] } = test;
      lines.push(`  ${describeOutcome(test)} ${name}  (${durationText(took)} of the swarm's time)`);
      if (failure)
        lines.push(
          `         ${file}:${failure.line}:${failure.column}: at ${durationText(failure.at)}: ${failure.message}`,
        );
      for (const question of notChecked) lines.push(`         not checked: ${question}`);
    }
  }
  const all = results.flatMap(({ tests }) => tests);
  const failed =
    all.filter(({ failure }) => failure).length + results.filter(({ problems }) => problems.length > 0).length;
  const undecided = all.filter(isUndecided).length;
  const passed = all.filter(({ failure }) => !failure).length - undecided;
  lines.push('', `${passed} passed, ${failed} failed${undecided > 0 ? `, ${undecided} not checked` : ''}`, '');
  return escapeCiCommands(lines.join('\n'));
}

/** Formats results as JUnit XML. Times are seconds of the swarm's clock. */
export function junitReport(results: readonly ScenarioResult[]): string {
  const suites = results.map(({ file, tests, problems }) => {
    const cases = tests.map((test) => {
      const { name, line, took, failure, notChecked = [] } = test;
      const head = `    <testcase classname="${escapeXml(file)}" name="${escapeXml(name)}" file="${escapeXml(file)}" line="${line}" time="${took / 1000}"`;
      if (isUndecided(test))
        return `${head}>\n      <error message="not checked: it passes only with a stand-in">${escapeXml(notChecked.join('\n'))}</error>\n    </testcase>`;
      if (!failure) return `${head}/>`;
      const where = `${file}:${failure.line}:${failure.column}`;
      return `${head}>\n      <failure message="${escapeXml(failure.message)}">${escapeXml(`${where}: ${failure.message}`)}</failure>\n    </testcase>`;
    });
    const errors = problems.map(
      ({ line, column, message }) =>
        `    <testcase classname="${escapeXml(file)}" name="the file can be read">\n      <error message="${escapeXml(message)}">${escapeXml(`${file}:${line}:${column}: ${message}`)}</error>\n    </testcase>`,
    );
    const failures = tests.filter(({ failure }) => failure).length;
    const counts = `tests="${tests.length + problems.length}" failures="${failures}" errors="${problems.length + tests.filter(isUndecided).length}"`;
    return [`  <testsuite name="${escapeXml(file)}" ${counts}>`, ...errors, ...cases, '  </testsuite>'].join('\n');
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites.join('\n')}\n</testsuites>\n`;
}

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  '\n': '&#10;',
};

/** Escapes text for an XML attribute or element, and drops characters that XML forbids. */
function escapeXml(text: string): string {
  return text.replace(/[&<>"\n]/g, (character) => entities[character]!).replace(/[^\t\x20-\uFFFF]/g, '');
}
