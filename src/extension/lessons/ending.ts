import * as vscode from 'vscode';
import type { Lesson } from '../../trials/exercises/lesson/lesson';
import { anyMystery } from '../../views/course/mystery-name';
import { findLessonAfter } from '../../views/course/outline';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import { notify } from '../ui/notify';
import { markFinished, nameCopy, readCourse } from './catalogue';
import { showExplanation } from './hints';

/** Marks a lesson as finished, and offers the next one or the user's own swarm. */
export async function endLesson({ context }: App, { title, steps }: Lesson, uri: string): Promise<void> {
  const name = nameCopy(context, uri);
  if (name !== undefined) await markFinished(context, name);

  const next = name && findLessonAfter(name, (await readCourse(context)).chapters);
  const onward = next === anyMystery ? t('Solve a Mystery…') : t('Next Lesson');
  const back = t('Return to My Swarm');
  const buttons = next ? [onward, back] : [back];

  const text = t('You finished the lesson “{0}”.', title);
  const explanation = steps.at(-1)?.explanation;
  const chosen = await (explanation
    ? showExplanation(text, explanation, ...buttons)
    : notify('information', text, ...buttons));
  if (chosen === onward) await vscode.commands.executeCommand('swarmscope.startLesson', next);
  if (chosen === back) await vscode.commands.executeCommand('swarmscope.leaveLesson');
}
