import type { ProfileName } from '../../api';
import type { Expectation } from '../scenario/scenario';

/**
 * A lesson that checks itself. Faces use it so:
 *
 *     const { lesson, problems } = readLesson(markdown);
 *     const progress = new LessonProgress(lesson, { client, host, changed: () => show(progress) });
 *
 * `progress` ticks the steps while somebody follows them on the cluster at the other end of `client`. *Do It for Me* types
 * the `commands` of a step into a shell.
 */
export interface Lesson {
  readonly title: string;
  /** Markdown in front of the first step. */
  readonly introduction: string;
  /** The cluster that the lesson starts on. */
  readonly cluster: LessonCluster;
  readonly steps: readonly LessonStep[];
}

/** Fits `ClusterConfig`. */
export interface LessonCluster {
  readonly nodes: number;
  readonly managers: number;
  readonly profile: ProfileName;
  readonly seed: number;
  readonly pathMtu?: number;
}

export interface LessonStep {
  readonly title: string;
  /** Markdown: what to do and why, with the lines to type as blocks of `sh`. */
  readonly text: string;
  /** Shell lines that do the step. */
  readonly commands: string;
  /** Markdown. */
  readonly hint?: string;
  /** All of them hold once the step is done, and not before. */
  readonly expectations: readonly Expectation[];
  /** Line of its heading, from 1. */
  readonly line: number;
}

/** Something in a lesson's file that cannot be understood. Both numbers are from 1. */
export interface LessonProblem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** The ending of a lesson's file, which the editor opens as a notebook. */
export const lessonEnding = '.swarmbook.md';

/**
 * Names of the lessons among the files of a folder, in their order: `01-names`. A translation stands beside its lesson, as
 * `01-names.zh-cn.swarmbook.md`.
 */
export function lessonNames(files: readonly string[]): string[] {
  return files
    .filter((file) => file.endsWith(lessonEnding))
    .map((file) => file.slice(0, -lessonEnding.length))
    .filter((name) => !name.includes('.'))
    .sort();
}

/** The file of a lesson for a language such as `zh-CN`; the English one where there is none. */
export function lessonFile(files: readonly string[], name: string, language: string): string {
  const translated = `${name}.${language.toLowerCase()}${lessonEnding}`;
  return files.includes(translated) ? translated : `${name}${lessonEnding}`;
}
