import { timestamp } from '../../../simulation/runtime';
import type { Process } from '../../../simulation/unix';
import { hostAddresses, httpRequest } from '../../../simulation/unix';
import { formattedTime } from '../../../simulation/unix/programs/system/date';

/** Facts about a line that was logged. */
export type LogEvent = Readonly<Record<string, unknown>>;

/** The line that a driver of Docker sent; undefined for another request. */
export function sentLine(method: string, body: string): LogEvent | undefined {
  return method === 'LOG' ? (JSON.parse(body) as LogEvent) : undefined;
}

/** Puts an event into an index of Elasticsearch; `place` is a URL, or a host with its port. */
export function index(process: Process, place: string, name: string, event: LogEvent): void {
  const [, host = '', port = '9200'] = /^(?:\w+:\/\/)?(?:[^@/]*@)?([^:/]+)(?::(\d+))?/.exec(place) ?? [];
  const [address] = hostAddresses(process, host);
  // The sender's account isn't read, and is taken to be right.
  const headers = { 'content-type': 'application/json', authorization: 'ApiKey assumed' };
  const request = httpRequest(`/${name}/_doc`, { method: 'POST', headers, body: JSON.stringify(event) });
  if (address) process.http(address, Number(port), request);
}

/** The present day in a name: `logstash-%{+YYYY.MM.dd}`. */
export const dated = ({ sim }: Process, name: string): string =>
  name.replace(/%\{\+([^}]*)\}/g, (_, form: string) =>
    formattedTime(
      sim.now,
      form.replace('YYYY', '%Y').replace('yyyy', '%Y').replace('MM', '%m').replace('dd', '%d').replace('HH', '%H'),
    ),
  );

export const momentOf = ({ sim }: Process): string =>
  timestamp(sim.now).replace(/(?:\.(\d{3})\d*)?Z$/, (_, part = '000') => `.${part}Z`);
