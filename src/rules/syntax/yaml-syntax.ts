import { isUtf16 } from '../../formats/text';
import type { Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import type { LoadProblem } from '../../stack/compose/load';
import { textFix } from '../../stack/fixes/fix';
import { joinMergedAliases, mergeListFixes } from '../../stack/fixes/merge-list';
import type { Entry } from '../../stack/yaml/nodes';
import { tooDeep, tooMuchRepeated } from '../../stack/yaml/size';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { findStrayCharacters } from './refusals';

export const yamlSyntax: Cause = {
  code: 'yaml-syntax',
  errorTexts: [/\byaml: (?:line \d+|unmarshal errors)/i, /top-level object must be a mapping/i],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  inRefusedFiles: checkSyntax,
  page: {
    title: 'The file is not valid YAML',
    what: 'Docker deploys no part of the stack. The problem is often one line above the line that the error names.',
    rule: 'All entries of a mapping start in the same column. Use spaces, not tabs, for the indentation. Each key appears only once in a mapping. To merge several anchors, write `<<: [*one, *other]`.',
    details: [
      'Up to version 27, the `docker` command accepts several `<<` keys in a mapping, and the last one wins. The quick fix keeps that result by reversing their order. A mapping’s own keys now always win, even if they stand above the `<<`.',
      'Swarmscope also uses this code for valid YAML that is too large for it, or nested too deeply. The problem then names the limit.',
    ],
    fix: 'Compare the indentation with the lines around it, and look for a missing quote or colon.',
  },
};

function checkSyntax({ view }: FileFacts, report: Report): void {
  const stray = findStrayCharacters(view);
  if (stray) {
    const { message, places, mend, source } = stray;
    const fixes = mend
      ? [
          textFix(
            source,
            [],
            mend[0],
            places.map((place) => ({ ...place, text: mend[1] })),
          ),
        ]
      : [];
    report.add(view, [], 'failure', message, { range: places[0], fixes, source });
    return;
  }

  for (const problem of view.loaded.problems.filter(({ kind }) => kind === 'syntax')) {
    const { file: source, range = { start: 0, end: 1 } } = problem;
    const merges = source.document.findRepeatedMerges(range.start);

    const message = merges.length > 0 ? mergeMessage(problem, merges) : syntaxMessage(problem, source.document.text);
    const fixes = merges.length > 0 ? mergeListFixes(source, merges) : [];
    report.add(view, problem.path, 'failure', message, { range, source, fixes, isGeneral: true });
  }
}

const mergeMessage = ({ message }: LoadProblem, merges: readonly Entry[]): Message =>
  say(
    'Since version 28, the docker command refuses a second "<<" in one mapping. Write one list, in which the first item wins: "<<: {0}". ({1})',
    joinMergedAliases(merges) ?? '[*one, *other]',
    firstLine(message),
  );

function syntaxMessage({ message, range }: LoadProblem, text: string): Message {
  const limit = [tooDeep, tooMuchRepeated].find((known) => known.text === message);
  if (limit) return limit;

  const summary = firstLine(message);
  if (range && /^-\s/.test(text.slice(range.start)) && /did not find expected/.test(summary)) {
    return say(
      'This list item is indented differently from the other items, or it stands where YAML expects a key. ({0})',
      summary,
    );
  }
  if (range && /did not find expected key/.test(summary)) {
    const before = text.slice(text.lastIndexOf('\n', range.start - 1) + 1, range.start);
    // The error's position may be an empty line above the faulty line, so skip empty lines.
    const line = `${before}${text.slice(range.start)}`.replace(/^(?: *\n)+/, '');
    const isIndented = before.trim() === '' && line.startsWith(' ');
    if (isIndented) return say('The indentation of this line matches none of the lines above. ({0})', summary);
  }
  if (isUtf16(text)) return say('{0}. The file is UTF-16 without a byte-order mark. Save it as UTF-8.', summary);
  return /UTF-8/.test(summary) ? say('{0}. Save the file as UTF-8.', summary) : say('{0}', summary);
}

const firstLine = (text: string) => text.replace(/^yaml: unmarshal errors:\n\s*/, '').split('\n')[0]!;
