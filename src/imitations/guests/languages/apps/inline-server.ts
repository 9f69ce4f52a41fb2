import type { Behaviour } from '../../../../simulation/daemon/images/definition';
import { assumedServer } from '../../../../simulation/daemon/images/made-image';
import { toolName } from '../../../../simulation/unix';
import { pythonCommand } from '../python/python';

export const interpreters = new Set(['python', 'python3', 'node', 'ruby', 'perl', 'php', 'lua', 'deno']);
const lineOfCode = new Set(['-c', '-e', '-p', '--eval', '--print', 'eval']);

/** Whether an interpreter takes a line of code behind an option. Only PHP means that by `-r`; others load a library. */
export const takesCode = (name: string, option: string): boolean =>
  interpreters.has(toolName(name)) && (lineOfCode.has(option) || (option === '-r' && toolName(name) === 'php'));

/** Calls that open a port and never end, with the port where it is a number. */
const listening = /(?:\.listen\(\s*|\.run\([^)]*port\s*=\s*|HTTPServer\(\s*\(\s*["'][^"']*["']\s*,\s*)(\d+)?/;
const answering = /\.(?:end|send|write)\(\s*(["'`])(.*?)\1\s*\)/;

/** The server that an interpreter gets as a line of code, as in `node -e "…listen(3000)"`; undefined when that line ends. */
export function inlineServer([name = '', ...words]: readonly string[]): Behaviour | undefined {
  const at = words.findIndex((word) => takesCode(name, word));
  const code = words[at + 1] ?? '';
  const port = listening.exec(code);
  // Python runs its own.
  if (at < 0 || !port || pythonCommand([name])) return undefined;
  // Node runs it as an application.
  if (toolName(name) === 'node') return assumedServer;
  const answer = answering.exec(code);
  return {
    ...assumedServer,
    ...(port[1] !== undefined && { listens: [Number(port[1])], anyPort: false }),
    ...(answer && { http: { '*': answer[2]!.replaceAll('\\n', '\n') } }),
  };
}
