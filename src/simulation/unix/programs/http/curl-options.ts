import { bytesOf } from '../../../../formats/octets';
import { normalizePath } from '../../files/file-system';
import type { Process } from '../../process';
import { parseSleepDuration } from '../duration';
import type { Cookies } from './curl-cookies';
import { cookiesIn } from './curl-cookies';

/** The parsed command line of curl. */
export interface CurlRequest extends Cookies {
  readonly urls: string[];
  silent: boolean;
  noMeter: boolean;
  showError: boolean;
  include: boolean;
  verbose: boolean;
  fail: boolean;
  failWithBody: boolean;
  location: boolean;
  head: boolean;
  get: boolean;
  remoteName: boolean;
  insecure: boolean;
  /** True if brackets and braces in URLs are literal (`--globoff`). */
  globOff: boolean;
  output: string | undefined;
  writeOut: string | undefined;
  method: string | undefined;
  readonly headers: string[];
  data: string | undefined;
  json: boolean;
  user: string | undefined;
  agent: string | undefined;
  dumpHeader: string | undefined;
  unixSocket: string | undefined;
  /** The name of the `-T` file, which is appended to a URL that ends in a slash. */
  upload?: string;
  cacert?: string;
  outputDir?: string;
  /** The unparsed form fields from `-F`. */
  readonly form: string[];
  /** The content type of a body that doesn't come from `-d`. An empty string omits the header. */
  contentType?: string;
  maxTime: number | undefined;
  connectTimeout: number | undefined;
  retry: number;
  retryDelay: number | undefined;
  retryTime?: number | undefined;
  retryRefused: boolean;
  retryAll?: boolean;
  createDirs?: boolean;
  failEarly?: boolean;
  /** The last option that selects an HTTP version, such as `http1.1`. */
  protocol?: string;
  noAlpn?: boolean;
  ipv6?: boolean;
  /** The time from the start of one transfer to the start of the next (`--rate`), in microseconds. */
  spacing?: number;
  /** The output files from `-o`, one for each URL. */
  readonly outputs: string[];
  maxRedirects: number;
  /** The addresses from `--resolve`, by `host:port`. The host `*` matches all other hosts. */
  readonly resolve: Map<string, string>;
}

/** A curl error, with its exit code and message. */
export interface CurlMistake {
  readonly code: number;
  readonly text: string;
  /** True if the real curl may accept the command. */
  readonly isGap?: boolean;
}

const shorts: Readonly<Record<string, string>> = {
  s: 'silent',
  S: 'show-error',
  i: 'include',
  v: 'verbose',
  f: 'fail',
  L: 'location',
  I: 'head',
  G: 'get',
  O: 'remote-name',
  k: 'insecure',
  o: 'output',
  w: 'write-out',
  X: 'request',
  H: 'header',
  d: 'data',
  u: 'user',
  A: 'user-agent',
  D: 'dump-header',
  m: 'max-time',
  b: 'cookie',
  c: 'cookie-jar',
  e: 'referer',
  F: 'form',
  T: 'upload-file',
  x: 'proxy',
  '4': 'ipv4',
  '6': 'ipv6',
  g: 'globoff',
  N: 'no-buffer',
  V: 'version',
  '#': 'progress-bar',
  '0': 'http1.0',
  j: 'junk-session-cookies',
  J: 'remote-header-name',
  h: 'help',
  q: 'disable',
  Z: 'parallel',
  K: 'config',
  r: 'range',
  l: 'list-only',
  n: 'netrc',
  R: 'remote-time',
  '1': 'tlsv1',
  C: 'continue-at',
  E: 'cert',
  Y: 'speed-limit',
  y: 'speed-time',
  z: 'time-cond',
  U: 'proxy-user',
};

/** curl's boolean options, each with the request field that it sets. */
const switches = {
  silent: 'silent',
  'no-progress-meter': 'noMeter',
  'progress-bar': 'noMeter',
  'show-error': 'showError',
  include: 'include',
  'show-headers': 'include',
  verbose: 'verbose',
  fail: 'fail',
  'fail-with-body': 'failWithBody',
  location: 'location',
  'location-trusted': 'location',
  head: 'head',
  get: 'get',
  'remote-name': 'remoteName',
  insecure: 'insecure',
  globoff: 'globOff',
  'retry-connrefused': 'retryRefused',
  'retry-all-errors': 'retryAll',
  'create-dirs': 'createDirs',
  'fail-early': 'failEarly',
  'no-alpn': 'noAlpn',
  ipv6: 'ipv6',
} as const;

/** curl's options whose value is stored unchanged, each with its request field. */
const texts = {
  'output-dir': 'outputDir',
  request: 'method',
  user: 'user',
  'user-agent': 'agent',
  'dump-header': 'dumpHeader',
  'unix-socket': 'unixSocket',
  cacert: 'cacert',
} as const;

const figures = { retry: 'retry', 'retry-delay': 'retryDelay', 'max-redirs': 'maxRedirects' } as const;
/** curl's timeout options, in seconds. 0 means no limit. */
const limits = { 'max-time': 'maxTime', 'connect-timeout': 'connectTimeout', 'retry-max-time': 'retryTime' } as const;

/** Handlers for the remaining curl options that take a value. */
const others: Readonly<Record<string, (request: CurlRequest, value: string, process: Process) => void>> = {
  output: (request, value) => request.outputs.push(value),
  'oauth2-bearer': (request, value) => request.headers.push(`Authorization: Bearer ${value}`),
  header: (request, value, process) => request.headers.push(...dataOf(process, value, true).split(/\r?\n/)),
  cookie: (request, value, process) => {
    if (value.includes('=')) request.headers.push(`Cookie: ${value}`);
    else request.cookies = cookiesIn(process, value);
  },
  'cookie-jar': (request, value) => {
    request.cookieJar = value;
    request.cookies ??= [];
  },
  'write-out': (request, value, process) => {
    request.writeOut = dataOf(process, value, false);
  },
  referer: (request, value) => request.headers.push(`Referer: ${value}`),
  url: (request, value) => request.urls.push(value),
  data: (request, value, process) => addData(request, dataOf(process, value, false)),
  'data-ascii': (request, value, process) => addData(request, dataOf(process, value, false)),
  'data-binary': (request, value, process) => addData(request, dataOf(process, value, true)),
  'data-raw': (request, value) => addData(request, value),
  'data-urlencode': (request, value, process) => {
    const [, key = '', sign, text = value] = /^([^=]*)(=)(.*)$/s.exec(value) ?? /^([^@]*)(@)(.*)$/s.exec(value) ?? [];
    addData(request, `${key && `${key}=`}${encoded(sign === '@' ? dataOf(process, `@${text}`, true) : text)}`);
  },
  'upload-file': (request, value, process) => {
    request.method ??= 'PUT';
    request.contentType = '';
    if (value !== '-') request.upload = value.replace(/.*\//, '');
    request.data = dataOf(process, `@${value}`, true);
  },
  form: (request, value) => request.form.push(value),
  json: (request, value, process) => {
    request.json = true;
    request.data = (request.data ?? '') + dataOf(process, value, true);
  },
};

/** curl options that take a value and have no effect in the simulation. */
const ignoredValued =
  'cert cert-type key key-type pass capath ciphers tls-max proto proto-redir interface noproxy proxy-user limit-rate ' +
  'keepalive-time speed-limit speed-time continue-at time-cond expect100-timeout parallel-max';
/** curl options that are refused, because they aren't simulated and would change the response. */
const refused = ['proxy', 'config', 'range', 'connect-to'];

const valued = new Set(
  [texts, figures, limits, others, { resolve: true, rate: true }]
    .flatMap((table) => Object.keys(table))
    .concat(ignoredValued.split(' '), refused),
);

/** curl flags that have no effect in the simulation. */
const ignored = new Set(
  (
    'ipv4 no-buffer compressed no-keepalive tcp-nodelay ' +
    'path-as-is junk-session-cookies remote-header-name disable parallel no-sessionid ' +
    'ssl-no-revoke tlsv1 tlsv1.0 tlsv1.1 tlsv1.2 tlsv1.3 raw styled-output no-styled-output list-only netrc netrc-optional ' +
    'remote-time basic anyauth ssl ssl-reqd tcp-fastopen parallel-immediate remove-on-error'
  ).split(' '),
);

function isIn<Table extends object>(table: Table, name: string): name is keyof Table & string {
  return Object.hasOwn(table, name);
}

/** Matches what could be an option of some version of curl, unlike `-f http://…` as one word. */
const optionForm = /^--?[\w.-]+$/;

function mistake(text: string): CurlMistake {
  return { code: 2, text };
}

function addData(request: CurlRequest, text: string): void {
  request.data = request.data === undefined ? text : `${request.data}&${text}`;
}

const encoded = (text: string): string =>
  Array.from(bytesOf(text), (byte) => String.fromCharCode(byte))
    .join('')
    .replace(/[^\w.~ -]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`)
    .replaceAll(' ', '+');

/**
 * Builds the request body for `-F`. A form without file uploads is URL-encoded like `-d`, which the simulated servers
 * can read.
 */
function addForm(request: CurlRequest, process: Process): void {
  const boundary = `${'-'.repeat(24)}d74496d66958873e`;
  const fields = request.form.map((field) => {
    const [, name = '', sign, text = '', type] = /^([^=]*)=?([@<])?(.*?)(?:;type=([^;]*).*)?$/s.exec(field)!;
    const file = /[^;"]+/.exec(text)?.[0] ?? '';
    const upload = `; filename="${file.replace(/.*\//, '')}"\r\nContent-Type: ${type ?? 'application/octet-stream'}`;
    return { name, upload: sign === '@' ? upload : '', value: sign ? dataOf(process, `@${file}`, true) : text };
  });
  if (fields.some(({ upload }) => upload)) {
    const parts = fields.map(
      ({ name, upload, value }) => `\r\nContent-Disposition: form-data; name="${name}"${upload}\r\n\r\n${value}\r\n`,
    );
    request.data = ['', ...parts, '--\r\n'].join(`--${boundary}`);
    request.contentType = `multipart/form-data; boundary=${boundary}`;
  } else for (const { name, value } of fields) addData(request, `${name}=${encoded(value)}`);
}

/** Returns the data for `-d`: the text itself, or the content of the file named after `@`. */
function dataOf(process: Process, text: string, binary: boolean): string {
  if (!text.startsWith('@')) return text;
  const content = /^@(?:-|\/dev\/stdin)$/.test(text)
    ? process.stdin.take()
    : (process.fs.read(normalizePath(text.slice(1), process.cwd)) ?? '');
  return binary ? content : content.replace(/[\r\n]/g, '');
}

/** Returns true if the file of an upload or a form field doesn't exist. */
function lacksFile(option: string, value: string, { fs, cwd }: Process): boolean {
  const file =
    option === 'upload-file' ? value : option === 'form' ? /^[^=]*=[@<]"?([^;"]*)/.exec(value)?.[1] : undefined;
  return file !== undefined && file !== '-' && !fs.exists(normalizePath(file, cwd));
}

function withValue(request: CurlRequest, name: string, value: string, process: Process): CurlMistake | undefined {
  if (isIn(texts, name)) request[texts[name]] = value;
  else if (isIn(figures, name) || isIn(limits, name)) {
    if (!/^\d*\.?\d+$/.test(value)) return mistake(`option --${name}: expected a proper numerical parameter`);
    if (isIn(limits, name)) request[limits[name]] = Number(value) || undefined;
    else request[figures[name]] = Number(value);
  } else if (name === 'resolve') {
    const [, host, port, address] = /^\+?([^:]+):(\d+):([^,]+)/.exec(value) ?? [];
    if (address === undefined) return { code: 49, text: `Couldn't parse CURLOPT_RESOLVE entry '${value}'` };
    request.resolve.set(`${host}:${port}`, address);
  } else if (name === 'rate') {
    if (!/^\d+(?:\/|$)/.test(value)) return mistake('option --rate: expected a proper numerical parameter');
    const [, count, units, unit = 'h'] = /^(\d+)(?:\/(\d*)([smhd]).*)?$/.exec(value) ?? [];
    if (!Number(count)) return mistake('option --rate: is badly used here');
    request.spacing = parseSleepDuration(`${units || 1}${unit}`)! / Number(count);
  } else if (refused.includes(name)) return { ...mistake(`option --${name}: is not simulated`), isGap: true };
  else if (lacksFile(name, value, process))
    return { code: 26, text: '(26) Failed to open/read local data from file/application' };
  else others[name]?.(request, value, process);
  return undefined;
}

/** Parses curl's command line. */
export function readCurl(process: Process): CurlRequest | CurlMistake {
  const request: CurlRequest = {
    urls: [],
    outputs: [],
    form: [],
    silent: false,
    noMeter: false,
    showError: false,
    include: false,
    verbose: false,
    fail: false,
    failWithBody: false,
    location: false,
    head: false,
    get: false,
    remoteName: false,
    insecure: false,
    globOff: false,
    output: undefined,
    writeOut: undefined,
    method: undefined,
    headers: [],
    data: undefined,
    json: false,
    user: undefined,
    agent: undefined,
    dumpHeader: undefined,
    unixSocket: undefined,
    maxTime: undefined,
    connectTimeout: undefined,
    retry: 0,
    retryDelay: undefined,
    retryRefused: false,
    maxRedirects: 50,
    resolve: new Map(),
  };
  const words = process.argv.slice(1);
  while (words.length > 0) {
    const word = words.shift()!;
    if (word === '-' || !word.startsWith('-')) {
      request.urls.push(word);
      continue;
    }
    if (word === '--') {
      request.urls.push(...words);
      break;
    }
    const letters = word.startsWith('--') ? undefined : word.slice(1);
    const names = letters === undefined ? [word.slice(2)] : [...letters];
    for (let index = 0; index < names.length; index++) {
      const name = letters === undefined ? names[index]! : shorts[names[index]!];
      if (name !== undefined && valued.has(name)) {
        const joined = letters?.slice(index + 1);
        const value = joined ? joined : words.shift();
        if (value === undefined) return mistake(`option ${word}: requires parameter`);
        const wrong = withValue(request, name, value, process);
        if (wrong) return wrong;
        break;
      }
      if (name !== undefined && isIn(switches, name)) request[switches[name]] = true;
      else if (name !== undefined && /^http(?:1\.[01]|2)$/.test(name)) request.protocol = name;
      else if (name === undefined || !ignored.has(name))
        return { ...mistake(`option ${word}: is unknown`), isGap: optionForm.test(word) };
    }
  }
  addForm(request, process);
  return request;
}
