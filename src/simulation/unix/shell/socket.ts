import type { Descriptor } from '../pipe';
import { Pipe, Source } from '../pipe';
import { connect, failureText, relayStdinToServer } from '../programs/network/connection';
import type { Run } from '../run-command';
import { derive } from '../run-command';
import { ShellFailure } from './control';
import { startJob } from './jobs';
import type { Shell } from './shell';

/** Opens the connection for a redirection to bash's `/dev/tcp/HOST/PORT`. Returns undefined for any other path. */
export function* socketAt(path: string, shell: Shell): Run<Descriptor | undefined> {
  const [, kind, host = '', port = ''] = /^\/dev\/(tcp|udp)\/([^/]+)\/(\d+)$/.exec(path) ?? [];
  if (!shell.isBash || kind === undefined) return undefined;
  const [asked, answered] = [new Pipe(shell.process), new Pipe(shell.process)];
  const source = new Source(answered);
  // UDP needs no connection.
  if (kind === 'udp') return { source, write: () => {} };
  const connected = yield* connect(shell.process, host, Number(port));
  if (connected.kind === 'unknown') {
    shell.complain(`${host}: Name or service not known`);
    throw new ShellFailure(`${path}: Invalid argument`, 1);
  }
  if (connected.kind !== 'open') {
    const why = failureText(shell.process, connected.kind);
    shell.err(`${shell.name}: connect: ${why}\n`);
    throw new ShellFailure(`${path}: ${why}`, 1);
  }
  let isTalking = false;
  const write = (text: string): void => {
    asked.write(text);
    // A port check writes at most an empty line, which doesn't start a conversation.
    if (isTalking || text.trim() === '') return;
    isTalking = true;
    startJob(
      function* (process) {
        const stdout = (more: string) => answered.write(more);
        yield* relayStdinToServer(derive(process, { stdin: asked, stdout }), connected.address, Number(port));
        answered.end();
        return 0;
      },
      shell.process,
      { argv: ['bash'], cwd: shell.cwd, env: shell.variables.environment() },
    );
  };
  return { source, write, close: () => asked.end() };
}
