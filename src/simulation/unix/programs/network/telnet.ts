import { isGnu } from '../../gnu';
import { usage } from '../../options';
import type { Program } from '../../process';
import { connect, failureText, relayStdinToServer } from './connection';

/** `telnet HOST [PORT]` connects stdin and stdout to a server, with BusyBox's or GNU's messages. */
export const telnet: Program = function* (process) {
  const [host, portText = '23'] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
  if (host === undefined) return usage(process, 'telnet [-a] [-l USER] HOST [PORT]\n\nConnect to telnet server');
  const port = Number(portText);
  if (!(port > 0 && port <= 65_535)) {
    process.stderr(`telnet: bad port '${portText}'\n`);
    return 1;
  }
  const connected = yield* connect(process, host, port);
  const gnu = isGnu(process);
  if (connected.kind === 'unknown') {
    process.stderr(
      gnu ? `Server lookup failure:  ${host}:${port}, Name or service not known\n` : `telnet: bad address '${host}'\n`,
    );
    return 1;
  }
  if (gnu) process.stdout(`Trying ${connected.address}...\n`);
  if (connected.kind !== 'open') {
    const why = failureText(process, connected.kind);
    const what = gnu ? 'Unable to connect to remote host' : `can't connect to remote host (${connected.address})`;
    process.stderr(`telnet: ${what}: ${why}\n`);
    return 1;
  }
  process.stdout(`Connected to ${host}${gnu ? ".\nEscape character is '^]'." : ''}\n`);
  if (!(yield* relayStdinToServer(process, connected.address, port))) return 0;
  process.stderr(`Connection closed by foreign host${gnu ? '.' : '\r'}\n`);
  return 1;
};
