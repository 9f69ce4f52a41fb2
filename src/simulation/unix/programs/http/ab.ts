import { millisecond, second } from '../../../runtime';
import { normalizePath } from '../../files/file-system';
import { readOptions } from '../../options';
import { askHttp } from '../../outside';
import type { Program } from '../../process';
import { sleep } from '../../process';
import { resolveHostAddresses } from '../dns/dns-client';
import { awaitConnectFailure, errorNumbers, failureText } from '../network/connection';
import type { HttpOutcome, HttpRequest } from './http';
import { httpRequest } from './http';
import { answerHeaders, base64, byteLength, headerIn, parseHeader, parseUrl, statusLine } from './http-client';
import { staysOpen } from './kept-connections';

const banner = `This is ApacheBench, Version 2.3 <$Revision: 1923142 $>
Copyright 1996 Adam Twiss, Zeus Technology Ltd, http://www.zeustech.net/
Licensed to The Apache Software Foundation, http://www.apache.org/

`;
const mostAtOnce = 20_000;
/**
 * Simulating more than 50,000 requests (the default of `ab -t`) would take hours. In such a run, each simulated round
 * after the first 5,000 requests is counted as several rounds.
 */
const [mostExact, firstExact] = [50_000, 5_000];
const shares = [50, 66, 75, 80, 90, 95, 98, 99, 100];

/** `ab -n REQUESTS -c CLIENTS URL` sends many HTTP requests and prints statistics. */
export const ab: Program = function* (process) {
  const { sim, stdout, stderr } = process;
  const options = readOptions(process.argv.slice(1), { flags: 'klqrSdVhi46', values: 'nctsHTpumAPCXvgewxyzBbfZ' });
  const fail = (text: string, code = 22): number => {
    stderr(`${text}\n`);
    return code;
  };
  const [url] = options.operands;
  // ab rejects a URL without a path.
  const target = url?.replace(/^https?:\/\//, '').includes('/') ? parseUrl(url) : undefined;
  if (options.wrong !== undefined) return fail(`ab: ${options.wrong}`);
  if (!url) return fail('ab: wrong number of arguments\nUsage: ab [options] [http[s]://]hostname[:port]/path');
  if (!target) return fail(`ab: invalid URL\nUsage: ab [options] [http[s]://]hostname[:port]/path`);
  const limit = options.value('t') === undefined ? undefined : Number(options.value('t')) * second;
  const count = Number(options.value('n') ?? (limit === undefined ? 1 : mostExact));
  const clients = Number(options.value('c') ?? 1);
  if (!(count >= 1) || !(limit === undefined || limit > 0)) return fail('ab: Invalid number of requests');
  if (!(clients >= 1 && clients <= mostAtOnce)) return fail(`ab: Invalid Concurrency [Range 1..${mostAtOnce}]`);
  if (clients > count) return fail('ab: Cannot use concurrency level greater than total number of requests');
  const headers: Record<string, string> = { host: target.authority, 'user-agent': 'ApacheBench/2.3', accept: '*/*' };
  if (options.has('k')) headers.connection = 'Keep-Alive';
  if (options.value('A')) headers.authorization = `Basic ${base64(options.value('A')!)}`;
  for (const line of options.values.get('H') ?? []) {
    const header = parseHeader(line);
    if (header) headers[header[0]] = header[1];
  }
  const file = options.value('p') ?? options.value('u');
  const body = file === undefined ? '' : process.fs.read(normalizePath(file, process.cwd));
  if (body === undefined) return fail(`ab: Could not open POST data file (${file}): No such file or directory`, 1);
  if (file !== undefined) headers['content-type'] = options.value('T') ?? 'text/plain';
  const method = options.value('m') ?? (options.has('i') ? 'HEAD' : options.value('u') ? 'PUT' : file ? 'POST' : 'GET');
  const request: HttpRequest = httpRequest(target.path, { method, headers, body });

  stdout(banner);
  stdout(`Benchmarking ${target.host} (be patient)${count > 150 ? '\n' : '...'}`);
  const [address] = yield* resolveHostAddresses(process, target.host);
  if (address === undefined) return fail(`\nab: Could not resolve host ${target.host}: Name or service not known`, 1);
  const began = sim.now;
  const times: number[] = [];
  let [bytes, total, different, wrong, length] = [0, 0, 0, 0, -1];
  let server = '';
  // With `-k`, each client stays connected to one task, so the simulation sends all of one client's requests before the
  // next client's.
  const share = limit === undefined || clients === 1 ? Math.ceil(count / clients) : 1;
  let [kept, isOpen] = [0, false];
  const step = Math.ceil(count / 10);
  let done = 0;
  while (done < count && (limit === undefined || sim.now - began < limit)) {
    const start = sim.now;
    // In each round, every client sends one request, and these requests run concurrently.
    const together = Math.min(clients, count - done);
    const before = { bytes, total, different, wrong, kept };
    let longest = 0;
    for (let client = 0; client < together; client++) {
      const isSequel: boolean = isOpen && (done + client) % share !== 0;
      const outcome: HttpOutcome = yield* askHttp(process, address, target.port, { ...request, isSequel });
      isOpen = options.has('k') && staysOpen(request, outcome);
      kept += Number(isOpen);
      if (outcome.kind !== 'answer') {
        const failure = yield* awaitConnectFailure(process, outcome, 30 * second);
        const code = errorNumbers[failure];
        return fail(`\napr_socket_recv: ${failureText(process, failure)} (${code})`, code);
      }
      longest = Math.max(longest, outcome.took ?? 0);
      const size = byteLength(outcome.body);
      const lines = answerHeaders(process, outcome);
      server ||= headerIn(lines, 'server')?.split(' ')[0] ?? '';
      if (length < 0) length = size;
      else if (size !== length) different++;
      if (outcome.status < 200 || outcome.status > 299) wrong++;
      bytes += size;
      total += size + statusLine(outcome).length + 4;
      for (const [name, value] of lines) total += name.length + value.length + 4;
    }
    yield sleep(sim, longest + millisecond);
    const took = sim.now - start;
    for (let client = 0; client < together; client++) times.push(took / millisecond);
    const left = Math.min(
      (count - done) / together - 1,
      limit === undefined ? count : (began + limit - sim.now) / took,
    );
    const more = count > mostExact && done > firstExact ? Math.max(0, Math.floor(Math.min(done / 500, left))) : 0;
    if (more > 0) yield sleep(sim, more * took);
    bytes += more * (bytes - before.bytes);
    total += more * (total - before.total);
    different += more * (different - before.different);
    wrong += more * (wrong - before.wrong);
    kept += more * (kept - before.kept);
    const first = done - (done % step) + step;
    done += (1 + more) * together;
    for (let told = first; count > 150 && told <= done; told += step) stdout(`Completed ${told} requests\n`);
  }
  if (done > times.length)
    stderr(`# The simulation sent ${times.length} of these requests, and took the others as alike\n`);
  if (done > firstExact) stderr('# Requests take no processor time in the simulation: use stress to make load\n');
  const taken = Math.max(1, sim.now - began) / second;
  stdout(count > 150 ? `Finished ${done} requests\n` : '..done\n');

  const row = (name: string, value: string) => `${`${name}:`.padEnd(24)}${value}\n`;
  const sorted = [...times].sort((one, other) => one - other);
  const at = (share: number) =>
    Math.round(sorted[Math.min(times.length - 1, Math.floor((times.length * share) / 100))]!);
  const mean = times.reduce((all, one) => all + one, 0) / times.length;
  const deviation = Math.sqrt(times.reduce((all, one) => all + (one - mean) ** 2, 0) / Math.max(1, times.length - 1));
  const times5 = (...values: readonly (number | string)[]) =>
    values.map((value) => String(value).padStart(5)).join(' ');
  const line = [at(0), mean.toFixed(0), deviation.toFixed(1), at(50), at(100)] as const;
  stdout(
    '\n\n' +
      row('Server Software', server) +
      row('Server Hostname', target.host) +
      row('Server Port', String(target.port)) +
      '\n' +
      row('Document Path', target.path) +
      row('Document Length', `${Math.max(0, length)} bytes`) +
      '\n' +
      row('Concurrency Level', String(clients)) +
      row('Time taken for tests', `${taken.toFixed(3)} seconds`) +
      row('Complete requests', String(done)) +
      row('Failed requests', String(options.has('l') ? 0 : different)) +
      (different > 0 && !options.has('l') ? `   (Connect: 0, Receive: 0, Length: ${different}, Exceptions: 0)\n` : '') +
      (wrong > 0 ? row('Non-2xx responses', String(wrong)) : '') +
      (options.has('k') ? row('Keep-Alive requests', String(kept)) : '') +
      row('Total transferred', `${total} bytes`) +
      row('HTML transferred', `${bytes} bytes`) +
      row('Requests per second', `${(done / taken).toFixed(2)} [#/sec] (mean)`) +
      row('Time per request', `${((taken * 1_000 * clients) / done).toFixed(3)} [ms] (mean)`) +
      row('Time per request', `${((taken * 1_000) / done).toFixed(3)} [ms] (mean, across all concurrent requests)`) +
      row('Transfer rate', `${(total / 1_024 / taken).toFixed(2)} [Kbytes/sec] received`) +
      `\nConnection Times (ms)\n              min  mean[+/-sd] median   max\n` +
      `Connect:    ${times5(0, 0, '0.0', 0, 0)}\nProcessing: ${times5(...line)}\nWaiting:    ${times5(...line)}\nTotal:      ${times5(...line)}\n`,
  );
  if (done > 1) {
    stdout('\nPercentage of the requests served within a certain time (ms)\n');
    for (const share of shares)
      stdout(
        `${`${share}%`.padStart(5)} ${String(at(share)).padStart(6)}${share === 100 ? ' (longest request)' : ''}\n`,
      );
  }
  return 0;
};
