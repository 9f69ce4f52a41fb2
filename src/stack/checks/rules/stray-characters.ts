import type { Message } from '../diagnostic';
import { say } from '../diagnostic';
import type { Report } from '../report';
import type { StackView } from '../stack-view';

interface StrayPattern {
  readonly pattern: RegExp;
  readonly message: Message;
  /** The quick fix's title, and the replacement for each match. */
  readonly mend?: readonly [title: Message, text: string];
  /** True if the file may still parse as YAML, but with other keys than it appears to have. */
  readonly mayParse?: boolean;
}

const strayPatterns: readonly StrayPattern[] = [
  {
    pattern: /^(?:```|~~~).*\r?\n?/gm,
    message: say('This line is a Markdown fence, not YAML. Remove it.'),
    mend: [say('Remove the fences'), ''],
  },
  {
    pattern: /[\u00a0\u2007\u202f](?<=^[ \u00a0\u2007\u202f-]{0,80}(?:[\w.-]{1,80}:)?.)/gm,
    message: say('This line has a no-break space, as texts from web pages do. YAML needs plain spaces.'),
    mend: [say('Use plain spaces'), ' '],
    mayParse: true,
  },
  { pattern: /\t(?<=^ *\t)/gm, message: say('This line is indented with a tab. YAML needs spaces.') },
];

/** Reports Markdown fences, no-break spaces or tabs in a file that Docker refuses. Returns true if it found any. */
export function checkStrayCharacters(view: StackView, report: Report): boolean {
  const { problems } = view.loaded;
  for (const source of new Set(problems.map(({ file }) => file))) {
    const { text } = source.document;
    const broken = problems.find(({ file, kind }) => file === source && kind === 'syntax');
    // Searches for tabs only from the error's line on, since tabs in an embedded script are harmless.
    const from = text.lastIndexOf('\n', (broken?.range?.start ?? 0) - 1) + 1;
    const isTab = /tab character|cannot start any token/.test(broken?.message ?? '') && /^ *\t/.test(text.slice(from));
    for (const { pattern, message, mend, mayParse } of strayPatterns) {
      if (!(mend ? broken || mayParse : isTab)) continue;
      const places = [...text.matchAll(pattern)].map(({ 0: found, index }) => ({
        start: index,
        end: index + found.length,
      }));
      const range = places.find(({ start }) => mend || start >= from);
      if (!range) continue;
      const fixes = mend ? [{ title: mend[0], edits: places.map((place) => ({ ...place, text: mend[1] })) }] : [];
      report.add(view, [], 'error', 'yaml-syntax', message, { range, fixes, source });
      return true;
    }
  }
  return false;
}
