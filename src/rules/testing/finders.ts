// Runs one cause's rule for a table, and describes each problem in one text.
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import type { Level } from '../../problems/level';
import type { Cause } from '../cause';
import type { Surroundings } from '../check/testing/problems';
import { problemsOf } from '../check/testing/problems';
import type { ChangeFacts } from '../on-copy';
import { problemsOnCopy } from './change-facts';

/** A stack file, and what lies around it. */
export interface FileInput extends Surroundings {
  // biome-ignore lint/suspicious/noExplicitAny: a row may change any part of a stack file
  readonly stack: Record<string, any>;
}

/** Each text is `LEVEL at MARKED TEXT: MESSAGE`. After it, `FIXED:` has the file that the first quick fix leaves. */
export const inFiles =
  ({ code }: Cause) =>
  ({ stack, ...surroundings }: FileInput): string[] =>
    problemsOf(code, stack, surroundings).map(
      ({ level, marked, message, fixed }) => `${level} at ${marked}: ${message}${fixed ? `\nFIXED:\n${fixed}` : ''}`,
    );

interface Described {
  readonly level?: Level | undefined;
  readonly message: Message;
  readonly fix?: Message | undefined;
}

/** Returns `LEVEL: MESSAGE`. After it, `FIX:` has the advice. */
export const describeProblem = ({ level, message, fix }: Described): string =>
  `${level}: ${english(message)}${fix ? `\nFIX: ${english(fix)}` : ''}`;

export const onCopy =
  (cause: Cause) =>
  (facts: ChangeFacts): string[] =>
    problemsOnCopy(facts, cause).map(describeProblem);
