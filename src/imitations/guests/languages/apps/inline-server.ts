import type { Behaviour } from '../../../../simulation/daemon/images/definition';
import { assumedServer } from '../../../../simulation/daemon/images/made-image';
import { toolName } from '../../../../simulation/unix';
import { pythonCommand } from '../python/python';

export const interpreters = new Set(['python', 'python3', 'node', 'ruby', 'perl', 'php', 'lua', 'deno']);
const lineOfCode = new Set(['-c', '-e', '-p', '--eval', '--print', 'eval']);

/**
 * Returns true if an interpreter's option takes inline code. `-r` does so only for PHP; other interpreters use it to
 * load a library.
 */
export const takesCode = (name: string, option: string): boolean =>
  interpreters.has(toolName(name)) && (lineOfCode.has(option) || (option === '-r' && toolName(name) === 'php'));

/** Matches calls that listen on a port forever, and captures the port if it is a literal number. */
const listening = /(?:\.listen\(\s*|\.run\([^)]*port\s*=\s*|HTTPServer\(\s*\(\s*["'][^"']*["']\s*,\s*)(\d+)?/;
const answering = /\.(?:end|send|write)\(\s*(["'`])(.*?)\1\s*\)/;

/**
 * Returns the behaviour of a server given as inline code, as in `node -e "...listen(3000)"`, or undefined if the code
 * starts no server.
 */
export function inlineServer([name = '', ...words]: readonly string[]): Behaviour | undefined {
  const at = words.findIndex((word) => takesCode(name, word));
  const code = words[at + 1] ?? '';
  const port = listening.exec(code);
  // Inline Python is left to the Python interpreter.
  if (at < 0 || !port || pythonCommand([name])) return undefined;
  // Inline JavaScript later runs as a web application.
  if (toolName(name) === 'node') return assumedServer;
  const answer = answering.exec(code);
  return {
    ...assumedServer,
    ...(port[1] !== undefined && { listens: [Number(port[1])], anyPort: false }),
    ...(answer && { http: { '*': answer[2]!.replaceAll('\\n', '\n') } }),
  };
}
