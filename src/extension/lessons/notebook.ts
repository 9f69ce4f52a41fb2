import * as vscode from 'vscode';
import { decodeTextFile } from '../../formats/text';
import { lessonLanguage } from '../manifest/lesson-language';
import type { Part } from './cells';
import { splitLessonCells, toMarkdown } from './cells';

export const notebookType = 'swarmscope.lesson';

type CellMetadata = Pick<Part, 'language' | 'notes'>;

/** Reads and writes lessons as Markdown files. Cell outputs aren't saved. */
export const serializer: vscode.NotebookSerializer = {
  deserializeNotebook: (content) => new vscode.NotebookData(splitLessonCells(decodeTextFile(content)).map(toCell)),
  serializeNotebook: ({ cells }) =>
    new TextEncoder().encode(
      toMarkdown(
        cells.map(({ kind, value, metadata }) => ({
          ...(metadata as CellMetadata | undefined),
          kind: kind === vscode.NotebookCellKind.Code ? 'shell' : 'text',
          text: value,
        })),
      ),
    ),
};

function toCell({ kind, text, ...metadata }: Part): vscode.NotebookCellData {
  const cell =
    kind === 'shell'
      ? new vscode.NotebookCellData(vscode.NotebookCellKind.Code, text, lessonLanguage)
      : new vscode.NotebookCellData(vscode.NotebookCellKind.Markup, text, 'markdown');
  cell.metadata = metadata satisfies CellMetadata;
  return cell;
}

/** Returns an open notebook's Markdown, including the user's edits. */
export function markdownOf(notebook: vscode.NotebookDocument): string {
  return toMarkdown(
    notebook.getCells().map(({ kind, document, metadata }) => ({
      ...(metadata as CellMetadata),
      kind: kind === vscode.NotebookCellKind.Code ? 'shell' : 'text',
      text: document.getText(),
    })),
  );
}

/** Returns true if a cell shows the result of a run. */
export const hasRun = ({ executionSummary }: vscode.NotebookCell): boolean => executionSummary?.success !== undefined;
