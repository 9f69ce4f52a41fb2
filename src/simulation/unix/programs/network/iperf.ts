import { second } from '../../../runtime';
import { readOptions } from '../../options';
import type { Process, Program, Wait } from '../../process';
import { forever, serveUntilSignal, sleep } from '../../process';
import type { Run } from '../../run-command';
import { connect, failureText } from './connection';

const line = `${'-'.repeat(59)}\n`;

function* serve(process: Process, port: number): Run {
  let test = 1;
  const isThree = /iperf3$/.test(process.argv[0] ?? '');
  const waiting = () =>
    `${line}Server listening on ${isThree ? `${port} (test #${test})` : `TCP port ${port}`}\n${line}`;
  process.stdout(waiting());
  const stop = process.listen?.(port, (request) => {
    if (request.isProbe || request.method !== 'IPERF') return { status: 200, headers: {}, body: '' };
    process.stdout(`Accepted connection from ${request.client ?? '127.0.0.1'}\n`);
    test++;
    if (isThree) process.stdout(waiting());
    return { status: 200, headers: {}, body: '' };
  });
  return yield* serveUntilSignal(stop);
}

/**
 * `iperf3` and `iperf` (`-s` or `-c HOST`) test only whether the client reaches the server. The simulation sends no
 * bytes, so it reports no rate.
 */
export const iperf: Program = function* (process) {
  const isThree = /iperf3$/.test(process.argv[0] ?? '');
  const options = readOptions(process.argv.slice(1), {
    flags: 'sDuRJ1VdrZN46e',
    values: 'cpPtibBnlwMfkOCA',
    long: {
      server: 's',
      client: 'c',
      port: 'p',
      parallel: 'P',
      time: 't',
      interval: 'i',
      json: 'J',
      udp: 'u',
      reverse: 'R',
    },
  });
  const port = Number(options.value('p') ?? (isThree ? 5_201 : 5_001));
  const host = options.value('c');
  if (options.has('s')) return yield* serve(process, port);
  const name = isThree ? 'iperf3' : 'iperf';
  if (host === undefined) {
    process.stderr(`${name}: parameter error - must either be a client (-c) or server (-s)\n`);
    return 1;
  }
  const found = yield* connect(process, host, port);
  if (found.kind !== 'open') {
    const why = found.kind === 'unknown' ? 'Name does not resolve' : failureText(process, found.kind);
    process.stderr(`${name}: error - unable to connect to server: ${why}\n`);
    return 1;
  }
  process.http(found.address, port, { method: 'IPERF', path: '/', headers: {}, body: '' });
  process.stdout(
    isThree
      ? `Connecting to host ${host}, port ${port}\n`
      : `${line}Client connecting to ${host}, TCP port ${port}\n${line}`,
  );
  process.stderr(
    `${name}: ${found.address} port ${port} answers. The simulation sends no bytes, so there is no rate to measure.\n`,
  );
  // iperf's `-n` and `-k` set an amount of data instead of a duration. A duration of 0 runs forever.
  const seconds = options.has('n') || options.has('k') ? 1 : Number(options.value('t') ?? 10);
  yield seconds > 0 ? sleep(process.sim, Math.ceil(seconds * second)) : (forever as Wait);
  return 0;
};
