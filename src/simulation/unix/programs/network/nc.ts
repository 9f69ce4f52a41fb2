import { second } from '../../../runtime';
import { isOfPackage } from '../../gnu';
import type { Options } from '../../options';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import type { Run } from '../../run-command';
import { resolveHostAddresses } from '../dns/dns-client';
import { reportUnsimulated } from '../without';
import type { Connected } from './connection';
import { connect, failureText, kernelTimeout, relayStdinToServer } from './connection';
import { netcatListen } from './listen';
import { portNames } from './port-names';

/** UDP needs no connection, so any host whose name resolves counts as reachable. */
function* reached(process: Process, host: string): Run<Connected> {
  const [address] = yield* resolveHostAddresses(process, host);
  return address === undefined ? { kind: 'unknown' } : { kind: 'open', address };
}

/** The long options of Nmap's `ncat`, with their short equivalents. */
const ofNcat = { listen: 'l', 'keep-open': 'k', nodns: 'n', udp: 'u', verbose: 'v', wait: 'w' };

/** Runs `ncat` as a client, which connects to a single port and has its own messages. */
function* ncatClient(process: Process, options: Options, host: string, port: number, connected: Connected): Run {
  const say = (text: string, isShown = options.has('v')) => isShown && process.stderr(`Ncat: ${text}\n`);
  say('Version 7.93 ( https://nmap.org/ncat )');
  if (connected.kind === 'unknown') {
    say(`Could not resolve hostname "${host}": Name or service not known. QUITTING.`, true);
    return 2;
  }
  if (connected.kind !== 'open') {
    const why = connected.kind === 'timeout' ? 'TIMEOUT' : failureText(process, connected.kind);
    say(`${why}.`, options.has('v') || !options.has('z'));
    return 1;
  }
  say(`Connected to ${connected.address}:${port}.`);
  if (options.has('z')) say('0 bytes sent, 0 bytes received in 0.01 seconds.');
  else if (!options.has('u')) yield* relayStdinToServer(process, connected.address, port);
  return 0;
}

/**
 * `nc [-uvz] [-w SECONDS] HOST PORT` sends stdin to a server and prints the reply. It uses BusyBox's messages, or
 * OpenBSD's if that version is installed.
 */
export const nc: Program = function* (process) {
  const isNcat = /(?:^|\/)ncat$/.test(process.argv[0]!);
  // `-e` takes all remaining arguments as its command. For `ncat`, the command is a single argument.
  const at = process.argv.findIndex((word) => /^-[ec]$/.test(word) || (isNcat && /^--(?:sh-)?exec$/.test(word)));
  const [words, rest] = at < 0 ? [process.argv, undefined] : [process.argv.slice(0, at), process.argv.slice(at + 1)];
  const isLine = process.argv[at] === '-c' || (isNcat && at >= 0);
  const command = isLine ? ['sh', '-c', rest?.[0] ?? ''] : rest;
  const options = readOptions([...words.slice(1), ...(isLine ? rest!.slice(1) : [])], {
    flags: 'lnuvzk46',
    values: 'wpisfq',
    ...(isNcat && { long: ofNcat }),
  });
  const [host, portText] = options.operands;
  const text = 'nc [OPTIONS] HOST PORT  - connect\nnc [OPTIONS] -l -p PORT [HOST] [PORT]  - listen';
  if (options.wrong !== undefined && isNcat) return reportUnsimulated(process, options.wrong);
  if (options.wrong !== undefined) return usage(process, text, options.wrong);
  if (options.has('l')) return yield* netcatListen(process, options, command);
  if (host === undefined || portText === undefined) return usage(process, text);
  const ports = portText.split('-').map(Number);
  const [first = Number.NaN, last = first] = ports;
  if (ports.some((port) => !(port >= 0 && port <= 65_535))) {
    process.stderr(`nc: bad port '${portText}'\n`);
    return 1;
  }
  const isOpenBsd = isOfPackage(process, 'netcat-openbsd');
  const limit =
    options.value('w') === undefined ? kernelTimeout : Number(options.value('w')!.replace(/s$/, '')) * second;
  let status = 1;
  for (let port = first; port <= last; port++) {
    const connected = yield* options.has('u') ? reached(process, host) : connect(process, host, port, limit);
    if (isNcat) return yield* ncatClient(process, options, host, port, connected);
    if (connected.kind === 'unknown') {
      process.stderr(
        isOpenBsd
          ? `nc: getaddrinfo for host "${host}" port ${port}: Name or service not known\n`
          : `nc: bad address '${host}'\n`,
      );
      return 1;
    }
    const { address } = connected;
    const place = `${host} (${address}:${port})`;
    if (connected.kind === 'open') {
      if (options.has('v'))
        process.stderr(
          isOpenBsd
            ? `Connection to ${host}${host === address ? '' : ` (${address})`} ${port} port [${options.has('u') ? 'udp' : 'tcp'}/${portNames[port] ?? '*'}] succeeded!\n`
            : `${place} open\n`,
        );
      status = 0;
      if (!options.has('z') && !options.has('u')) {
        yield* relayStdinToServer(process, address, port);
        return 0;
      }
    } else if (connected.kind === 'timeout' && options.value('w') !== undefined) {
      process.stderr('nc: timed out\n');
      return 1;
    } else {
      const why = failureText(process, connected.kind);
      if (isOpenBsd) {
        const shown = host === address ? host : `${host} (${address})`;
        if (options.has('v')) process.stderr(`nc: connect to ${shown} port ${port} (tcp) failed: ${why}\n`);
      } else if (options.has('z')) {
        if (options.has('v')) process.stderr(`nc: ${place}: ${why}\n`);
      } else process.stderr(`nc: can't connect to remote host (${address}): ${why}\n`);
    }
  }
  return status;
};
