import type { ProfileName } from '../../../api';
import type { Era } from '../../../simulation/network/eras/era';
import type { Expectation } from '../scenario/scenario';

/**
 * An interactive lesson whose steps are checked automatically. `readLesson` parses it, and `LessonProgress` follows its
 * steps on a cluster. *Do It for Me* types a step's `commands` into a shell.
 */
export interface Lesson {
  readonly title: string;
  /** The Markdown before the first step. */
  readonly introduction: string;
  /** The cluster that the lesson starts on. */
  readonly cluster: LessonCluster;
  /** The shell commands that prepare the cluster, out of the reader's sight. */
  readonly setup?: string;
  /** True if the views keep their explanations to themselves until the reader asks for them. */
  readonly isMystery: boolean;
  readonly steps: readonly LessonStep[];
}

/** A subset of `ClusterConfig`. */
export interface LessonCluster {
  readonly nodes: number;
  readonly managers: number;
  readonly profile: ProfileName;
  readonly era?: Era;
  readonly seed: number;
  readonly pathMtu?: number;
}

export interface LessonStep {
  readonly title: string;
  /** The step's instructions in Markdown, with the lines to type in `sh` blocks. */
  readonly text: string;
  /** The shell commands that perform the step. */
  readonly commands: string;
  /** The step's hints in Markdown, which the reader opens one after the other. */
  readonly hints: readonly string[];
  /** The Markdown that the reader sees once the step is done. */
  readonly explanation?: string;
  /** The expectations that all hold once the step is done, and not before. */
  readonly expectations: readonly Expectation[];
  /** The line of the step's heading, from 1. */
  readonly line: number;
}

/** An error in a lesson's file. The line and the column start at 1. */
export interface LessonProblem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** The extension of a lesson's file, which the editor opens as a notebook. */
export const lessonEnding = '.swarmbook.md';

/**
 * Returns the sorted lesson names among a folder's files, such as `01-names`. Translations such as
 * `01-names.zh-cn.swarmbook.md` are skipped.
 */
export function lessonNames(files: readonly string[]): string[] {
  return files
    .filter((file) => file.endsWith(lessonEnding))
    .map((file) => file.slice(0, -lessonEnding.length))
    .filter((name) => !name.includes('.'))
    .sort();
}

/** Returns a lesson's file for a language such as `zh-CN`, or else the English file. */
export function lessonFile(files: readonly string[], name: string, language: string): string {
  const translated = `${name}.${language.toLowerCase()}${lessonEnding}`;
  return files.includes(translated) ? translated : `${name}${lessonEnding}`;
}
