import type { Program } from '../../simulation/unix';
import { call, derive } from '../../simulation/unix/run-command';

/** Implements Perl's `json_pp`: prints JSON with sorted keys, three spaces per level and a space before each colon. */
export const jsonPp: Program = function* (process) {
  let text = '';
  const stdout = (part: string): void => {
    text += part;
  };
  const status = yield* call(
    derive(process, { argv: ['jq', '-SM', '--indent', '3', '.'], stdout, stderr: () => {} }),
    'json_pp',
  );
  if (status !== 0 || text === '') {
    process.stderr('malformed JSON string, neither tag, array, object, number, string or atom\n');
    return 255;
  }
  process.stdout(text.replace(/^( +"(?:\\.|[^"\\])*"):/gm, '$1 :'));
  return 0;
};
