import { timestamp } from '../../../simulation/runtime';
import type { Process } from '../../../simulation/unix';
import { hostAddresses, httpRequest } from '../../../simulation/unix';
import { formattedTime } from '../../../simulation/unix/programs/system/date';

/** The fields of one log line. */
export type LogEvent = Readonly<Record<string, unknown>>;

/** Returns the log event that a Docker logging driver sent, or undefined for any other request. */
export function driverLogEvent(method: string, body: string): LogEvent | undefined {
  return method === 'LOG' ? (JSON.parse(body) as LogEvent) : undefined;
}

/** Adds an event to an Elasticsearch index. `place` is a URL or `host:port`. */
export function indexLogEvent(process: Process, place: string, name: string, event: LogEvent): void {
  const [, host = '', port = '9200'] = /^(?:\w+:\/\/)?(?:[^@/]*@)?([^:/]+)(?::(\d+))?/.exec(place) ?? [];
  const [address] = hostAddresses(process, host);
  // The sender's credentials aren't read from its configuration. They are assumed to be valid.
  const headers = { 'content-type': 'application/json', authorization: 'ApiKey assumed' };
  const request = httpRequest(`/${name}/_doc`, { method: 'POST', headers, body: JSON.stringify(event) });
  if (address) process.http(address, Number(port), request);
}

/** Fills the current date into an index name such as `logstash-%{+YYYY.MM.dd}`. */
export const datedIndexName = ({ sim }: Process, name: string): string =>
  name.replace(/%\{\+([^}]*)\}/g, (_, form: string) =>
    formattedTime(
      sim.now,
      form.replace('YYYY', '%Y').replace('yyyy', '%Y').replace('MM', '%m').replace('dd', '%d').replace('HH', '%H'),
    ),
  );

export const logEventTime = ({ sim }: Process): string =>
  timestamp(sim.now).replace(/(?:\.(\d{3})\d*)?Z$/, (_, part = '000') => `.${part}Z`);
