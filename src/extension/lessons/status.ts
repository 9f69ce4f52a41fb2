import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import { lessonLanguage } from '../manifest/lesson-language';
import type { ActiveLesson } from './active-lesson';
import { stepsIn } from './cells';
import { hasRun, notebookType } from './notebook';

/** Returns the zero-based index of a cell's step, or -1 before the first step. */
export function stepOf(cell: vscode.NotebookCell): number {
  const before = cell.notebook.getCells(new vscode.NotebookRange(0, cell.index));
  const texts = before.filter(({ kind }) => kind === vscode.NotebookCellKind.Markup);
  return texts.reduce((steps, { document }) => steps + stepsIn(document.getText()), 0) - 1;
}

/** Registers the check marks, hints and *Do It for Me* below a lesson's cells. */
export function registerStatus(activeLesson: ActiveLesson): vscode.Disposable {
  return vscode.notebooks.registerNotebookCellStatusBarItemProvider(notebookType, {
    onDidChangeCellStatusBarItems: activeLesson.onDidChange,
    provideCellStatusBarItems(cell) {
      const progress = activeLesson.progressOf(cell.notebook.uri);
      const step = stepOf(cell);
      if (!progress || step < 0 || step > progress.done) return [];
      const item = (text: string, tooltip: string, command?: string) => {
        const made = new vscode.NotebookCellStatusBarItem(text, vscode.NotebookCellStatusBarAlignment.Left);
        made.tooltip = tooltip;
        if (command) made.command = { command: `swarmscope.${command}`, title: tooltip, arguments: [cell] };
        return made;
      };
      const { hints = [], explanation } = progress.lesson.steps[step] ?? {};
      if (step < progress.done) {
        const done = item(`$(pass-filled) ${t('Done')}`, t('You have completed this step of the lesson.'));
        return explanation ? [done, item(t('Explanation'), t('Explanation'), 'showLessonHint')] : [done];
      }

      const missing = progress.missing ?? t('Swarmscope is checking the swarm.');
      const hasHint = hints.length > 0 && (progress.offersHint || progress.lesson.isMystery);
      // Beside the map on a small screen, a cell has no room for more icons.
      return [
        item(t('Not done yet'), missing),
        ...(hasHint ? [item(`$(lightbulb) ${t('Hint')}`, t('Show a Hint'), 'showLessonHint')] : []),
        item(t('Do It for Me'), t('Run the commands that complete this step of the lesson'), 'doLessonStep'),
      ];
    },
  });
}

/**
 * Shows why the step isn't done, behind the commands of its cell. A cell's status bar has no room for that, but its
 * lines wrap.
 */
export function registerReasons(activeLesson: ActiveLesson): vscode.Disposable {
  const changed = new vscode.EventEmitter<void>();
  const provideInlayHints = (document: vscode.TextDocument): vscode.InlayHint[] => {
    const cells = vscode.workspace.notebookDocuments.flatMap((notebook) => notebook.getCells());
    const cell = cells.find((candidate) => candidate.document === document);
    const progress = cell && activeLesson.progressOf(cell.notebook.uri);
    if (!progress?.missing || !cell || stepOf(cell) !== progress.done) return [];
    // Before the reader has tried anything, the reason would only confuse.
    if (!hasRun(cell) && !progress.offersHint) return [];

    const { end } = document.lineAt(document.lineCount - 1).range;
    const reason = new vscode.InlayHint(end, `# ${t('Not done yet')}: ${progress.missing}`);
    reason.paddingLeft = true;
    return [reason];
  };

  return vscode.Disposable.from(
    changed,
    activeLesson.onDidChange(() => changed.fire()),
    vscode.workspace.onDidChangeNotebookDocument(({ cellChanges }) => {
      if (cellChanges.some(({ executionSummary }) => executionSummary)) changed.fire();
    }),
    vscode.languages.registerInlayHintsProvider(lessonLanguage, {
      onDidChangeInlayHints: changed.event,
      provideInlayHints,
    }),
  );
}
