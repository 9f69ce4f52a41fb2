import type * as vscode from 'vscode';
import type { KeptFiles } from '../../client/user-files/kept-files';
import type { LessonCluster } from '../../trials/exercises/lesson/lesson';

/** The lesson that was started last. It has its own simulation, beside the user's. */
export interface SavedLesson {
  readonly uri: string;
  /** Release 0.9 and earlier ones saved only the fields that aren't optional. */
  readonly title?: string;
  readonly cluster: LessonCluster;
  readonly isMystery?: boolean;
  /** True while the lesson's swarm has completed all steps. */
  readonly isFinished?: boolean;
  /** The lesson's cells have written these files. */
  readonly files?: KeptFiles;
  /** True while the window shows the lesson's swarm. */
  readonly isShown: boolean;
  /** The number of completed steps, by the start time of the swarm. *Start Over* makes a new one, and *Undo* returns. */
  readonly done: Readonly<Record<string, number>>;
}

const key = 'swarmscope.lastLesson';

export const readLastLesson = (state: vscode.Memento): SavedLesson | undefined => state.get<SavedLesson>(key);

export const saveLastLesson = (state: vscode.Memento, lesson: SavedLesson): Thenable<void> => state.update(key, lesson);

export async function changeLastLesson(state: vscode.Memento, change: Partial<SavedLesson>): Promise<void> {
  const lesson = readLastLesson(state);
  if (lesson) await saveLastLesson(state, { ...lesson, ...change });
}
