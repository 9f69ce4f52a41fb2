import { joinBytes } from '../../formats/octets';
import type { HostInput } from '../host-process';
import type { Cli } from './cli';
import { CliError } from './errors';

/** Asks the user to confirm a destructive action. Only `y` means yes. */
export async function confirmed(cli: Cli, message: string): Promise<boolean> {
  cli.out(`${message} [y/N] `);
  const answer = await readLine(cli);
  return answer.trim().toLowerCase() === 'y';
}

/** Reads one line from stdin. Ctrl-C ends the command. */
export async function readLine(cli: Cli): Promise<string> {
  const { stdin, signal } = cli.process;
  const decoder = new TextDecoder();
  let text = '';
  const aborted = new Promise<undefined>((resolve) => {
    if (signal.aborted) resolve(undefined);
    else signal.addEventListener('abort', () => resolve(undefined), { once: true });
  });
  while (!text.includes('\n')) {
    const chunk = await Promise.race([stdin.read(true), aborted]);
    if (signal.aborted) {
      cli.out('\n');
      throw new CliError('', 0);
    }
    if (!chunk) break;
    text += decoder.decode(chunk, { stream: true });
  }
  return text.split('\n')[0]!;
}

/** Reads one line from stdin without echoing it, as for a password. */
export async function secretLine(stdin: HostInput): Promise<string> {
  const release = stdin.raw();
  const decoder = new TextDecoder();
  let text = '';
  try {
    for (;;) {
      const chunk = await stdin.read();
      if (!chunk) return text;
      for (const letter of decoder.decode(chunk, { stream: true })) {
        if (letter === '\r' || letter === '\n') return text;
        if (letter === '\x03') throw new CliError('', 130);
        text = letter === '\x7f' || letter === '\b' ? text.slice(0, -1) : text + letter;
      }
    }
  } finally {
    release();
  }
}

/** Reads stdin to its end. */
export async function readAll(cli: Pick<Cli, 'process'>): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  for (;;) {
    const chunk = await cli.process.stdin.read();
    if (!chunk) break;
    chunks.push(chunk);
  }
  return joinBytes(chunks);
}
