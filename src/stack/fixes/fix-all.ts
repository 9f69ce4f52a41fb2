// Applies the fixes of problems to texts in memory, and checks again until none is left.
import { partitionPoint } from '../../formats/collections';
import type { FileStep, Fix } from '../../problems/fix';
import { findFileStep } from '../../problems/fix';
import type { FileProblem } from '../checks/file-problem';
import { SourceDocument } from '../yaml/source';
import { applyEdits } from './text-edits';
import type { Slot } from './yaml/outline';
import { readOutline, slotsWithin } from './yaml/outline';

export interface Checked {
  readonly found: readonly FileProblem[];
  /** The files that may be edited, by their names in the problems. */
  readonly editable: ReadonlyMap<string, SourceDocument>;
}

export interface ChosenFix extends Pick<FileStep, 'file' | 'edits'> {
  readonly problem: FileProblem;
  readonly fix: Fix;
}

export interface FixedFile {
  readonly file: string;
  readonly before: SourceDocument;
  readonly after: string;
  readonly applied: readonly ChosenFix[];
}

export const isSafeFix = ({ fix }: ChosenFix): boolean => fix.isSafe === true;

/** Returns the one fix of each problem that has one. */
export function chooseFixes({ found, editable }: Checked): ChosenFix[] {
  return found.flatMap((problem) => {
    const [fix] = problem.fixes;
    const step = fix && !fix.isSecondChoice && findFileStep(fix);
    return step && editable.has(step.file) ? { problem, fix, file: step.file, edits: step.edits } : [];
  });
}

const identify = ({ problem, fix, file }: ChosenFix): string =>
  JSON.stringify([file, problem.code, problem.entry, problem.message, fix.title]);

/** `check` reads the given texts in place of their files. */
export async function fixAll(
  check: (texts: ReadonlyMap<string, string>) => Promise<Checked>,
  accepts: (chosen: ChosenFix) => boolean,
): Promise<FixedFile[]> {
  const fixed = new Map<string, FixedFile>();
  /** The number of equal problems before each fix. If it doesn't fall, the fix isn't tried again. */
  const counts = new Map<string, number>();

  for (;;) {
    const checked = await check(new Map([...fixed].map(([file, { after }]) => [file, after])));
    const equals = Map.groupBy(chooseFixes(checked).filter(accepts), identify);
    const open = [...equals].flatMap(([id, all]) => (all.length < (counts.get(id) ?? Infinity) ? all.slice(0, 1) : []));
    if (open.length === 0) return [...fixed.values()];

    for (const [file, document] of checked.editable) {
      const batch = takeIndependent(
        document,
        open.filter((chosen) => chosen.file === file),
      );
      for (const id of batch.map(identify)) counts.set(id, equals.get(id)?.length ?? 0);

      const text = applyEdits(
        document.text,
        batch.flatMap(({ edits }) => edits),
      );
      if (text === document.text || new SourceDocument(text).problems.length > document.problems.length) continue;

      const { before = document, applied = [] } = fixed.get(file) ?? {};
      fixed.set(file, { file, before, after: text, applied: [...applied, ...batch] });
    }
  }
}

/** Returns fixes that can't affect each other: one for each service, or else a single one. Safe fixes come first. */
function takeIndependent(document: SourceDocument, all: readonly ChosenFix[]): ChosenFix[] {
  const fixes = all.some(isSafeFix) ? all.filter(isSafeFix) : all;
  if (fixes.length < 2 || document.problems.length > 0) return fixes.slice(0, 1);

  const outline = readOutline(document);
  const services = outline.find(['services'])?.parts ?? [];
  const serviceAt = (offset: number) => services[partitionPoint(services, ({ start }) => start < offset) - 1];
  const byService = new Map<Slot, ChosenFix>();

  for (const chosen of fixes) {
    const { edits } = chosen;
    const service = serviceAt(edits[0]?.start ?? 0);
    const isInside =
      service && edits.every(({ end }) => serviceAt(end) === service && end <= outline.nextLine(service.end));
    if (!isInside || slotsWithin(service).some((slot) => outline.shared.has(slot))) return [chosen];

    if (!byService.has(service)) byService.set(service, chosen);
  }
  return [...byService.values()];
}
