// Imitates `influx -execute`, the command-line client of InfluxDB 1.

import { arrayOrEmpty, jsonScalarText } from '../../../../formats/json';
import { fieldsOf, parseObjectOrEmpty } from '../../../../simulation/daemon/guests/json-file';
import { millisecond } from '../../../../simulation/runtime';
import type { Program } from '../../../../simulation/unix';
import { hostAddresses, httpRequest, sleep } from '../../../../simulation/unix';
import { statementsOf } from './influxql';

const option = /^--?(database|execute|format|host|password|port|precision|username)(?:=(.*))?$/s;
const hint =
  'Warning: It is possible this error is due to not setting a database.\nPlease set a database with the command "use <database>".\n';

function tableText(series: unknown, isCsv: boolean): string {
  const { name, columns, values } = fieldsOf(series);
  const cells = (row: unknown) =>
    arrayOrEmpty(row).map((cell) => (typeof cell === 'boolean' ? String(cell) : jsonScalarText(cell)));
  const [title, head, rows] = [jsonScalarText(name), cells(columns), arrayOrEmpty(values).map(cells)];
  if (isCsv) {
    const quoted = (cell: string) => (/[",\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
    const lines = title ? [['name', ...head], ...rows.map((row) => [title, ...row])] : [head, ...rows];
    return lines.map((line) => `${line.map(quoted).join()}\n`).join('');
  }
  const lines = [head, head.map((cell) => '-'.repeat(cell.length)), ...rows];
  const widths = head
    .slice(0, -1)
    .map((_, at) => lines.reduce((most, line) => Math.max(most, line[at]?.length ?? 0), 0));
  const text = lines.map((line) => `${line.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join(' ')}\n`).join('');
  return title ? `name: ${title}\n${text}` : text;
}

/** Returns the program for an `influx` command line, or undefined if an option or statement isn't simulated. */
export function influxClient(argv: readonly string[]): Program | undefined {
  const given: Record<string, string | undefined> = {};
  for (let at = 1; at < argv.length; at++) {
    const [, name, value] = option.exec(argv[at]!) ?? [];
    if (!name) return undefined;
    given[name] = value ?? argv[++at];
  }
  const { execute = '', host = 'localhost', port = '8086', format = 'column', precision = 'ns', database = '' } = given;
  const point = /^\s*insert\s+(?!into\s)(\S.*)/is.exec(execute)?.[1];
  const isKnown = point || (execute && statementsOf(execute).every(Boolean));
  if (!isKnown || !/^(?:column|csv|json)$/.test(format)) return undefined;
  return function* (process) {
    const { env, sim, stdout, stderr } = process;
    yield sleep(sim, 30 * millisecond);
    const { username: u = env.get('INFLUX_USERNAME') ?? '', password: p = env.get('INFLUX_PASSWORD') ?? '' } = given;
    const query = new URLSearchParams({
      db: database,
      u,
      p,
      ...(point ? { precision } : { epoch: precision, q: execute }),
    });
    const request = httpRequest(`/${point ? 'write' : 'query'}?${query}`, { method: 'POST', body: point ?? '' });
    const [address] = hostAddresses(process, host);
    const outcome = address ? process.http(address, Number(port), request) : undefined;
    if (outcome?.kind !== 'answer') {
      const url = `http://${host}:${port}`;
      const failure = outcome?.kind === 'refused' ? 'connect: connection refused' : 'i/o timeout';
      const why = address ? ` ${address}:${port}: ${failure}` : `: lookup ${host}: no such host`;
      stderr(`Failed to connect to ${url}: Get "${url}/ping": dial tcp${why}\n`);
      stderr("Please check your connection settings and ensure 'influxd' is running.\n");
      return 1;
    }
    // Quote all numbers before parsing, so that timestamps keep every digit.
    const answer = parseObjectOrEmpty(
      outcome.body.replace(/("(?:\\.|[^"\\])*")|-?\d[\d.e+-]*/g, (all, text) => text ?? `"${all}"`),
    );
    const results = arrayOrEmpty(answer.results).map(fieldsOf);
    const error = jsonScalarText(answer.error ?? results.at(-1)?.error);
    if (results.length === 0 && !error) stderr(outcome.body);
    else if (format === 'json') stdout(outcome.body.replace(/"statement_id":\d+,?/g, ''));
    else {
      const tables = results.map(({ series }) =>
        arrayOrEmpty(series)
          .map((one) => tableText(one, format === 'csv'))
          .join(''),
      );
      stdout(tables.map((text, at) => (text && at > 0 && format !== 'csv' ? `\n${text}` : text)).join(''));
    }
    if (!error) return 0;
    stdout(`ERR: ${error}\n${database ? '' : hint}`);
    stderr(`${error}\n`);
    return 1;
  };
}
