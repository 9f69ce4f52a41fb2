import type { Report } from '../../../rules/check/report';
import type { StackView } from '../stack-view';
import { strayCharacters } from '../stray-characters';

/** Reports Markdown fences, no-break spaces or tabs in a file that Docker refuses. Returns true if it found any. */
export function checkStrayCharacters(view: StackView, report: Report): boolean {
  const { problems } = view.loaded;
  for (const source of new Set(problems.map(({ file }) => file))) {
    const broken = problems.find(({ file, kind }) => file === source && kind === 'syntax');
    const syntax = broken && { message: broken.message, start: broken.range?.start ?? 0 };
    const stray = strayCharacters(source.document.text, syntax);
    if (!stray) continue;
    const { message, places, mend } = stray;
    const fixes = mend ? [{ title: mend[0], edits: places.map((place) => ({ ...place, text: mend[1] })) }] : [];
    report.add(view, [], 'error', 'yaml-syntax', message, { range: places[0], fixes, source });
    return true;
  }
  return false;
}
