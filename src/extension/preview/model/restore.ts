// Offers the last commit's values for a problem that has no trial, such as a file that Docker refuses.

import { decodeTextFile } from '../../../formats/text';
import type { Fix } from '../../../problems/fix';
import type { FileProblem } from '../../../stack/checks/file-problem';
import { loadStack } from '../../../stack/compose/load';
import { folderOf } from '../../../stack/compose/paths';
import { restoringFixes } from '../../../stack/fixes/restore';
import { restoreLineFixes } from '../../../stack/fixes/restore-line';
import { findCausingEdits } from '../../../trials/analysis/causing-edits';
import { listEditsSince, openHead } from '../../analysis/model/commit';

/** `text` is that of the problem's file. Git runs, so the workspace must be trusted. */
export async function restoreFromHead(problem: FileProblem, text: string, workspaceFolder?: string): Promise<Fix[]> {
  const { file: name, stack, related } = problem;
  const folder = folderOf(name);
  const head = await openHead({ folder, workspaceFolder }, true);
  if (!head) return [];

  const loaded = loadStack({ files: [{ name, text }], folder, env: {}, keepUnset: true });
  const [source] = loaded.sources;
  if (source && source.document.problems.length > 0) {
    const committed = await head.disk.read(name).then(decodeTextFile, () => undefined);
    return committed === undefined ? [] : restoreLineFixes(source, committed, problem.range.start);
  }

  const edits = await listEditsSince(head.disk, [{ stack, loaded }]);

  // Nothing shows that the commit lacks the problem, so only an edit of its own lines or names counts.
  const { document } = source ?? {};
  const others = related.flatMap(({ file, range }) =>
    document && file === name ? { file, line: document.position(range.start).line } : [],
  );
  const onItsLines = { ...problem, places: [...problem.places, ...others], services: [], related: [], host: undefined };
  return restoringFixes(findCausingEdits(onItsLines, edits), edits);
}
