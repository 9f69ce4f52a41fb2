import { messageOf } from '../../../../api/errors';
import { shellLibrary } from '../../../../simulation/unix/library/library';
import { ProgramError } from '../runtime/interpreter';

/** Compiles a regular expression. Throws a `ProgramError` if the engine rejects it, as it does lookaheads. */
function compiled(expression: string, marks: number) {
  try {
    return shellLibrary().RE2JS.compile(expression, marks);
  } catch (error) {
    throw new ProgramError(`the regular expression ${expression}: ${messageOf(error)}`);
  }
}

/**
 * Returns each match of a regular expression as `[preceding text, groups, start]`. A final entry holds the remaining
 * text.
 */
export function pythonMatches(expression: string, flags: string, text: string): readonly (readonly unknown[])[] {
  const { RE2JS } = shellLibrary();
  const marks = (flags.includes('i') ? RE2JS.CASE_INSENSITIVE : 0) | (flags.includes('s') ? RE2JS.DOTALL : 0);
  const matcher = compiled(flags.includes('m') ? `(?m)${expression}` : expression, marks).matcher(text);
  const found: unknown[][] = [];
  let end = 0;
  while (matcher.find()) {
    const groups = Array.from({ length: matcher.groupCount() + 1 }, (_, index) => matcher.group(index));
    found.push([text.slice(end, matcher.start()), groups, matcher.start()]);
    end = matcher.end();
  }
  return [...found, [text.slice(end)]];
}
