import { invalid } from '../../../../api/errors';
import { goQuote } from '../../../../formats/template/literals';

export interface LogConfig {
  readonly Type?: string;
  readonly Config?: Readonly<Record<string, string>> | null;
}

const attributes = ['env', 'env-regex', 'labels', 'labels-regex', 'tag'];
const ofAll = ['mode', 'max-buffer-size'];
const files = ['max-file', 'max-size', 'compress'];

/** The options of each built-in logging driver, or undefined if they aren't checked. */
const options: Readonly<Record<string, readonly string[] | undefined>> = {
  'json-file': [...files, ...attributes],
  local: files,
  journald: attributes,
  syslog: [
    ...attributes,
    ...['syslog-address', 'syslog-facility', 'syslog-format', 'syslog-tls-ca-cert', 'syslog-tls-cert'],
    ...['syslog-tls-key', 'syslog-tls-skip-verify'],
  ],
  fluentd: [
    ...attributes,
    ...['fluentd-address', 'fluentd-async', 'fluentd-async-connect', 'fluentd-async-reconnect-interval'],
    ...['fluentd-buffer-limit', 'fluentd-max-retries', 'fluentd-request-ack', 'fluentd-retry-wait'],
    'fluentd-sub-second-precision',
  ],
  gelf: undefined,
  awslogs: undefined,
  splunk: undefined,
  etwlogs: undefined,
  gcplogs: undefined,
  logentries: undefined,
};

/** Throws for a logging driver that the node lacks, and for options that the driver doesn't know. */
export function checkLogConfig(
  config: LogConfig | undefined,
  plugins: ReadonlySet<string>,
  former: readonly string[],
): void {
  const driver = config?.Type || 'json-file';
  if (driver === 'none' || plugins.has(driver)) return;
  if (!(driver in options))
    throw invalid(`error looking up logging plugin ${driver}: plugin ${goQuote(driver)} not found`);
  const given = config?.Config ?? {};
  const { mode = '', 'max-buffer-size': buffer } = given;
  if (!['', 'blocking', 'non-blocking'].includes(mode)) throw invalid(`logger: logging mode not supported: ${mode}`);
  if (buffer !== undefined) {
    if (mode !== 'non-blocking')
      throw invalid("logger: max-buffer-size option is only supported with 'mode=non-blocking'");
    if (!/^\d+(?:\.\d+)? ?(?:[kmgtp]?i?b?)$/i.test(buffer))
      throw invalid(`error parsing option max-buffer-size: invalid size: '${buffer}'`);
  }
  if (driver === 'gelf' && !given['gelf-address']) throw invalid('gelf-address is a required parameter');
  if (driver === 'gelf' && !/^(?:tcp|udp):/i.test(given['gelf-address']!))
    throw invalid('gelf: endpoint needs to be TCP or UDP');
  const syslog = given['syslog-address'] ?? '';
  if (driver === 'syslog' && /^\d[^/]*:/.test(syslog))
    throw invalid(`parse ${goQuote(syslog)}: first path segment in URL cannot contain colon`);
  const known = options[driver]?.filter((name) => !former.includes(name));
  const unknown = known && Object.keys(given).find((key) => !known.includes(key) && !ofAll.includes(key));
  if (unknown === undefined) return;
  throw invalid(
    driver === 'local'
      ? `unknown log opt '${unknown}' for log driver local`
      : `unknown log opt '${unknown}' for ${driver} log driver`,
  );
}
