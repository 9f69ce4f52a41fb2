import type { Micros } from '../../../runtime';
import { millisecond, second } from '../../../runtime';
import { awaitSlowAnswer } from '../../answer-time';
import { derive } from '../../derive';
import { normalizePath } from '../../files/file-system';
import { noteGap } from '../../gap';
import { isGnu } from '../../gnu';
import { readAll } from '../../input';
import type { Process, Program } from '../../process';
import { onTerminal, sleep, textInput } from '../../process';
import type { Run } from '../../run-command';
import { resolveHostAddresses } from '../dns/dns-client';
import { askSocket, engineStream } from '../engine-socket';
import { awaitConnectFailure, failureText } from '../network/connection';
import { writeFile } from '../text/tee';
import { cookiesFor, keepCookies } from './curl-cookies';
import type { CurlRequest } from './curl-options';
import { readCurl } from './curl-options';
import { certificateLines, curlCaFile, curlCertificateError } from './curl-tls';
import { expandUrlGlobs } from './curl-urls';
import type { HttpOutcome } from './http';
import { httpRequest, showPage } from './http';
import type { Target } from './http-client';
import {
  answerHeaders,
  base64,
  byteLength,
  headerIn,
  isIPv6,
  parseHeader,
  parseUrl,
  redirectedUrl,
  statusLine,
  tlsAlerts,
  tlsOffer,
} from './http-client';
import { KeptConnections } from './kept-connections';

const emptyReply = { code: 52, text: 'Empty reply from server' };
const resetStream = { code: 92, text: 'HTTP/2 stream 1 was not closed cleanly: PROTOCOL_ERROR (err 1)' };
/** Matches the connection headers, which don't exist in HTTP/2. */
const ofConnection = /^(?:Connection|Keep-Alive|Transfer-Encoding|Upgrade)$/i;

const version = '8.12.1';
/** The simulated network delay of one request and its response. */
const roundTrip = millisecond;
/** The time for which the kernel retries a connection attempt that gets no answer. */
const kernelTimeout = 134 * second;

/** The time in seconds for which the kernel retransmits lost packets on an open connection. */
const stalledFor = 924;

const timedOut = (waited: Micros): Failure => ({
  code: 28,
  text: `Operation timed out after ${Math.floor(waited / millisecond)} milliseconds with 0 bytes received`,
});

/** The state of one `curl` run: its options, its open connections, and the index of the current URL. */
type Session = CurlRequest & { readonly kept: KeptConnections; readonly index: number };

interface Got {
  readonly target: Target;
  readonly address: string;
  readonly outcome: Extract<HttpOutcome, { kind: 'answer' }>;
  readonly headers: readonly (readonly [string, string])[];
  readonly redirects: number;
  readonly isReused: boolean;
  readonly isHttp2: boolean;
}

interface Failure {
  readonly code: number;
  readonly text: string;
}

function isFailure(value: Got | Failure): value is Failure {
  return 'code' in value;
}

/** Builds a request's headers from curl's options, keyed by lower-case name. */
function requestHeaders(options: CurlRequest, target: Target, body: string | undefined): Record<string, string> {
  const headers: Record<string, string> = {
    host: target.authority,
    'user-agent': options.agent ?? `curl/${version}`,
    accept: '*/*',
  };
  const user = options.user ?? target.user;
  if (user !== undefined) headers.authorization = `Basic ${base64(user)}`;
  if (body !== undefined) {
    headers['content-length'] = String(byteLength(body));
    const type = options.json ? 'application/json' : (options.contentType ?? 'application/x-www-form-urlencoded');
    if (type) headers['content-type'] = type;
    if (options.json) headers.accept = 'application/json';
  }
  for (const line of options.headers) {
    const header = parseHeader(line);
    if (!header) continue;
    if (header[1] === '') delete headers[header[0]];
    else if (header[0] === 'accept' && (headers.accept ?? '*/*') !== '*/*') headers.accept += `, ${header[1]}`;
    else headers[header[0]] = header[1];
  }
  if (options.form.length > 0 && body !== undefined && headers['content-type'] === 'multipart/form-data')
    headers['content-type'] = options.contentType ?? 'application/x-www-form-urlencoded';
  const cookies = cookiesFor(options, headers.host, target.path);
  if (cookies) headers.cookie ??= cookies;
  return headers;
}

/**
 * Returns curl's message for a failed connection. Debian and Ubuntu have an older curl than Alpine, with different
 * wording.
 */
const unconnected = (process: Process): string => `${isGnu(process) ? "Couldn't" : 'Could not'} connect to server`;

const isPrinted = ({ remoteName, output = '-' }: CurlRequest): boolean => !remoteName && output === '-';

/** Sends one request and receives its response, printing the details for `-v`. */
function* requestOnce(
  process: Process,
  options: Session,
  target: Target,
  method: string,
  body: string | undefined,
): Run<Got | Failure> {
  const { sim } = process;
  const tell = (text: string) => {
    if (options.verbose) process.stderr(text);
  };
  const begun = sim.now;
  const fixed = options.resolve.get(`${target.host}:${target.port}`) ?? options.resolve.get(`*:${target.port}`);
  const socket = options.unixSocket;
  const { protocol = 'http2' } = options;
  const closes = protocol === 'http1.0' && !options.headers.some((line) => /^connection:\s*keep-alive/i.test(line));
  const kept = closes ? new KeptConnections() : options.kept;
  const open = kept.addressOf(target);
  const known = socket || open || fixed;
  const [address] = known === undefined ? yield* resolveHostAddresses(process, target.host) : [known];
  if (address === undefined) {
    tell(`* Could not resolve host: ${target.host}\n`);
    return { code: 6, text: `Could not resolve host: ${target.host}` };
  }
  if (open) tell(`* Re-using existing connection with host ${target.host}\n`);
  else if (fixed !== undefined) tell(`* Added ${target.host}:${target.port}:${fixed} to DNS cache\n`);
  else if (address !== target.host)
    tell(`* Host ${target.host}:${target.port} was resolved.\n* IPv6: (none)\n* IPv4: ${address}\n`);
  if (!open) tell(`*   Trying ${address}:${target.port}...\n`);
  const headers = requestHeaders(options, target, body);
  const { path } = target;
  const shown =
    target.scheme === 'https' && process.outside && !open && !socket && (options.verbose || !options.insecure)
      ? yield* process.outside.handshake(process, address, target, curlCaFile(process, options))
      : undefined;
  const refusal = shown && curlCertificateError(process, options, target.host, shown);
  if (refusal) return refusal;
  const isPlain = target.scheme === 'http';
  const request = httpRequest(path, {
    method,
    headers,
    body: body ?? '',
    isPlain,
    tls: tlsOffer(target, protocol === 'http2' && !options.noAlpn),
    terms: {
      isInsecure: options.insecure,
      authorities: curlCaFile(process, options),
      connectTime: options.connectTimeout,
    },
    ...((isIPv6(target) || (options.ipv6 && target.host === 'localhost')) && { isOverIPv6: true }),
    ...(shown && { isSequel: true }),
    ...(options.maxTime && { maxTime: options.maxTime }),
    ...(isPrinted(options) && !options.include && method === 'GET' && engineStream.test(path) && { isLive: true }),
  });
  const outcome = socket
    ? yield* askSocket(process, socket, request)
    : yield* kept.ask(process, target, address, request);
  if (outcome.kind === 'refused' && outcome.isProxied && address.startsWith('127.'))
    return { code: isPlain ? 56 : 35, text: 'Recv failure: Connection reset by peer' };
  if (outcome.kind === 'unreachable' && outcome.broken) {
    tell(`* Connected to ${target.host} (${address}) port ${target.port}\n`);
    yield sleep(sim, Math.round((options.maxTime || stalledFor) * second));
    return timedOut(sim.now - begun);
  }
  if (outcome.kind !== 'answer') {
    const limit = Math.min(
      options.maxTime ?? Number.POSITIVE_INFINITY,
      options.connectTimeout ?? Number.POSITIVE_INFINITY,
    );
    const left = Number.isFinite(limit) ? Math.max(0, limit * second - (sim.now - begun)) : kernelTimeout;
    const failure = yield* awaitConnectFailure(process, outcome, left);
    const waited = failure === 'refused' && !outcome.after ? 0 : Math.floor((sim.now - begun) / millisecond);
    const text =
      failure === 'timeout' && Number.isFinite(limit)
        ? `Connection timed out after ${waited} milliseconds`
        : `Failed to connect to ${target.host} port ${target.port} after ${waited} ms: ${unconnected(process)}`;
    if (failure !== 'timeout')
      tell(`* connect to ${address} port ${target.port} failed: ${failureText(process, failure)}\n`);
    tell(`* ${text}\n`);
    return { code: failure === 'timeout' ? 28 : 7, text };
  }
  if (outcome.failure) return outcome.failure;
  const alert = outcome.tls && tlsAlerts[outcome.tls];
  if (alert) return { code: 35, text: `TLS connect error: ${alert}` };
  const isHttp2 = outcome.tls === 'h2';
  if (outcome.raw === '') return isHttp2 ? resetStream : emptyReply;
  if (outcome.raw !== undefined) return { code: 1, text: 'Received HTTP/0.9 when not allowed' };
  if (target.scheme === 'https' && target.port !== 443 && !outcome.secure)
    return { code: 35, text: 'TLS connect error: error:0A00010B:SSL routines::wrong version number' };
  if (!open) tell(`* Connected to ${target.host} (${address}) port ${target.port}\n`);
  if (isHttp2 && !open) tell('* ALPN: server accepted h2\n* using HTTP/2\n');
  if (shown) tell(certificateLines(shown));
  tell(`> ${method} ${path} HTTP/${isHttp2 ? '2' : protocol === 'http1.0' ? '1.0' : '1.1'}\n`);
  for (const [name, value] of Object.entries(headers))
    tell(`> ${name.replace(/(^|-)[a-z]/g, (letters) => letters.toUpperCase())}: ${value}\n`);
  tell('> \n');
  if (body) tell(`* upload completely sent off: ${byteLength(body)} bytes\n`);
  const late = yield* awaitSlowAnswer(process, outcome, options.maxTime);
  if (late?.raw === '') return emptyReply;
  if (!late) return timedOut(sim.now - begun);
  yield sleep(sim, roundTrip);
  keepCookies(process, options, headers.host, late.headers['set-cookie']);
  const answer = answerHeaders(process, late).filter(([name]) => !isHttp2 || !ofConnection.test(name));
  const got = { target, address, outcome: late, headers: answer, redirects: 0, isReused: open !== undefined, isHttp2 };
  tell(responseHead(got).replace(/(.*)\r\n/g, '< $1\n'));
  return got;
}

function locationOf({ headers, target }: Got): Target | undefined {
  const location = headerIn(headers, 'location');
  return location === undefined ? undefined : parseUrl(redirectedUrl(target, location));
}

function responseHead({ outcome, headers, isHttp2 }: Got): string {
  const lines = headers.map(([name, value]) => `${isHttp2 ? name.toLowerCase() : name}: ${value}\r\n`);
  return `${isHttp2 ? `HTTP/2 ${outcome.status} ` : statusLine(outcome)}\r\n${lines.join('')}\r\n`;
}

const methodOf = ({ method, head, data, get }: CurlRequest): string =>
  method ?? (head ? 'HEAD' : data !== undefined && !get ? 'POST' : 'GET');

/**
 * Sends a request and follows redirects if `-L` is set. Adds the status line and headers of each response to `heads`.
 */
function* transfer(process: Process, options: Session, first: Target, heads: string[]): Run<Got | Failure> {
  let method = methodOf(options);
  let body = options.get ? undefined : options.data;
  const query = options.get && options.data ? `${first.path.includes('?') ? '&' : '?'}${options.data}` : '';
  let target = { ...first, path: first.path + query };
  for (let redirects = 0; ; redirects++) {
    const got = yield* requestOnce(process, options, target, method, body);
    if (isFailure(got)) return got;
    heads.push(responseHead(got));
    const next =
      options.location && [301, 302, 303, 307, 308].includes(got.outcome.status) ? locationOf(got) : undefined;
    if (!next) return { ...got, redirects };
    if (redirects >= options.maxRedirects)
      return { code: 47, text: `Maximum (${options.maxRedirects}) redirects followed` };
    if ([301, 302, 303].includes(got.outcome.status) && method === 'POST') {
      method = options.method ?? 'GET';
      body = undefined;
    }
    target = next;
  }
}

const sizeOf = ({ outcome }: Got): number => byteLength(outcome.body) + (outcome.printed ?? 0);

const urlOf = (target: Target | undefined): string =>
  target ? `${target.scheme}://${target.authority}${target.path}` : '';

/** The state of one URL's transfer. */
interface Progress {
  readonly url: string;
  readonly begun: Micros;
  /** The status line and headers of each response in the latest attempt. */
  heads: string[];
  retries: number;
}

/** Prints curl's `-w` format, with its variables filled in. */
function writeOut(
  process: Process,
  options: Session,
  got: Got | undefined,
  exit: Failure | undefined,
  { url, begun, heads, retries }: Progress,
): void {
  if (options.writeOut === undefined) return;
  const seconds = (process.sim.now - begun) / second;
  const time = seconds.toFixed(6);
  const size = got ? sizeOf(got) : 0;
  const values: Record<string, string> = {
    http_code: String(got?.outcome.status ?? 0).padStart(3, '0'),
    response_code: String(got?.outcome.status ?? 0).padStart(3, '0'),
    remote_ip: got?.address ?? '',
    remote_port: String(got?.target.port ?? 0),
    local_ip: '',
    time_total: time,
    time_starttransfer: got ? time : '0.000000',
    time_connect: got ? (seconds / 2).toFixed(6) : '0.000000',
    time_namelookup: (seconds / 4).toFixed(6),
    time_appconnect: got?.target.scheme === 'https' ? (seconds * 0.75).toFixed(6) : '0.000000',
    time_pretransfer: got ? (seconds * 0.75).toFixed(6) : '0.000000',
    time_redirect: '0.000000',
    ssl_verify_result: '0',
    num_headers: String(got?.headers.length ?? 0),
    size_download: String(size),
    size_header: String(byteLength(heads.join(''))),
    num_retries: String(retries),
    urlnum: String(options.index),
    size_upload: String(got && !options.get ? byteLength(options.data ?? '') : 0),
    filename_effective: options.output ?? '',
    speed_download: String(seconds > 0 ? Math.floor(size / seconds) : 0),
    content_type: headerIn(got?.headers ?? [], 'content-type') ?? '',
    num_redirects: String(got?.redirects ?? 0),
    num_connects: got && !got.isReused ? '1' : '0',
    redirect_url: urlOf(got && locationOf(got)),
    url_effective: urlOf(got?.target) || url,
    url,
    exitcode: String(exit?.code ?? 0),
    errormsg: exit?.text ?? '',
    method: methodOf(options),
    scheme: (got?.target.scheme ?? 'http').toUpperCase(),
    http_version: got ? (got.isHttp2 ? '2' : '1.1') : '0',
  };
  const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\' };
  const typed = Object.entries(values).map(([name, text]) => [
    name,
    /^\d+(?:\.\d+)?$/.test(text) && name !== 'http_version' ? Number(text) : text || null,
  ]);
  values.json = JSON.stringify(Object.fromEntries(typed));
  const headers = new Map<string, string[]>();
  for (const [name, value] of got?.headers ?? [])
    headers.set(name.toLowerCase(), [...(headers.get(name.toLowerCase()) ?? []), value]);
  values.header_json = `{${[...headers].map(([name, texts]) => `"${name}":${JSON.stringify(texts)}`).join(',\n')}\n}`;
  let stream: 'stdout' | 'stderr' = 'stdout';
  const format = options.writeOut.replace(/\\([ntr\\])/g, (_, letter: string) => escapes[letter]!);
  const texts = { stdout: '', stderr: '' };
  for (const [all, isHeader, name] of format.matchAll(/%(header)?\{([\w-]+)\}|%%|%|[^%]+/g)) {
    if (name === undefined) texts[stream] += all === '%%' ? '%' : all;
    else if (isHeader) texts[stream] += headers.get(name.toLowerCase())?.[0] ?? '';
    else if (name === 'stdout' || name === 'stderr') stream = name;
    else if (name !== 'onerror') texts[stream] += values[name] ?? all;
    else if (!exit) break;
  }
  if (texts.stderr) process.stderr(texts.stderr);
  if (texts.stdout) process.stdout(texts.stdout);
}

/** Formats a byte count in five characters, as curl's progress meter does. */
function amount(bytes: number): string {
  const kilo = Math.floor(bytes / 1_024);
  if (bytes < 100_000) return String(bytes).padStart(5);
  return kilo < 10_000 ? `${kilo}k`.padStart(5) : `${(kilo / 1_024).toFixed(1)}M`.padStart(5);
}

/** Returns a line of the progress meter that curl shows while it writes to a file or pipe. */
function meter(total: number, received: number): string {
  const [whole, part, speed] = [total, received, received * 1_000].map(amount);
  const share = received > 0 ? '100' : '  0';
  return `\r${share} ${whole}  ${share} ${part}    0     0  ${speed}      0 --:--:-- --:--:-- --:--:-- ${speed}`;
}

const meterHead =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n' +
  '                                 Dload  Upload   Total   Spent    Left  Speed\n';

const refusalOf = ({ outcome }: Got): string => `The requested URL returned error: ${outcome.status}`;

function* fetchOne(process: Process, options: Session, url: string): Run {
  const { sim } = process;
  const begun = sim.now;
  const progress: Progress = { url, begun, heads: [], retries: 0 };
  const quiet = options.silent && !options.showError;
  const hasMeter = !options.silent && !options.noMeter && !(isPrinted(options) && onTerminal(process, 1));
  const failed = ({ code, text }: Failure): number => {
    if (!quiet) process.stderr(`curl: (${code}) ${text}\n`);
    writeOut(process, options, undefined, { code, text }, progress);
    return code;
  };
  // curl also accepts one or three slashes after the scheme. Docker's old documentation uses `http:/v1.24/info`.
  const target = parseUrl(
    url.replace(/^(https?):\/{1,3}(?=[^/])/i, '$1://') + (url.endsWith('/') ? (options.upload ?? '') : ''),
  );
  if (!target || /[ \t\r\n]/.test(url))
    return failed({
      code: 3,
      text:
        /:\/+(?:$|[:?#])/.test(url) || url === ''
          ? 'URL rejected: No host part in the URL'
          : !/\s/.test(url) && /:\d*[^\d/]|:\d{5,}/.test(url)
            ? 'URL rejected: Port number was not a decimal number between 0 and 65535'
            : 'URL rejected: Malformed input to a URL function',
    });
  if (target.scheme !== 'http' && target.scheme !== 'https')
    return failed({ code: 1, text: `Protocol "${target.scheme}" not supported` });
  let heads: string[] = [];
  let got: Got | Failure;
  if (hasMeter) process.stderr(meterHead + meter(0, 0));
  for (let attempt = 0; ; attempt++) {
    heads = [];
    Object.assign(progress, { heads, retries: attempt });
    // Starts the shell's `# ` notices on a new line, below the progress meter.
    const stderr = (text: string) => process.stderr(text.startsWith('# ') ? `\n${text}` : text);
    got = yield* transfer(hasMeter && process.outside ? derive(process, { stderr }) : process, options, target, heads);
    const passing = isFailure(got)
      ? options.retryAll || got.code === 28 || got.code === 6 || (got.code === 7 && options.retryRefused)
      : [408, 429, 500, 502, 503, 504].includes(got.outcome.status) ||
        (options.retryAll && options.fail && got.outcome.status >= 400);
    const isLate = sim.now - begun >= (options.retryTime ?? Number.POSITIVE_INFINITY) * second;
    if (!passing || attempt >= options.retry || isLate) break;
    if (!isFailure(got) && !options.fail && !options.head && isPrinted(options)) showPage(process, got.outcome.body);
    if (!quiet && isFailure(got)) process.stderr(`curl: (${got.code}) ${got.text}\n`);
    else if (!quiet && !isFailure(got) && options.fail) process.stderr(`curl: (22) ${refusalOf(got)}\n`);
    const pause = options.retryDelay ?? Math.min(2 ** attempt, 600);
    if (!options.silent) {
      const why = isFailure(got)
        ? `Problem: ${got.code === 28 ? 'timeout' : got.code === 7 ? 'connection refused' : 'could not resolve host'}`
        : 'Problem: HTTP error';
      process.stderr(
        `Warning: ${why}. Will retry in ${pause} second${pause === 1 ? '' : 's'}. ${options.retry - attempt} ${options.retry - attempt === 1 ? 'retry' : 'retries'} left.\n`,
      );
    }
    yield sleep(sim, pause * second);
  }
  const size = isFailure(got) ? 0 : sizeOf(got);
  const isRefused = !isFailure(got) && got.outcome.status >= 400 && options.fail;
  if (hasMeter) process.stderr(`${meter(size, isRefused || options.head ? 0 : size)}\n`);
  if (isFailure(got)) return failed(got);
  const { outcome } = got;
  const refusedByServer = outcome.status >= 400 && (options.fail || options.failWithBody);
  let status = 0;
  const showsHeads = options.include || options.head;
  if (options.dumpHeader === '-') process.stdout(heads.join(''));
  const isDropped = refusedByServer && !options.failWithBody;
  if (!isDropped || showsHeads) {
    const isHead = options.head || options.method === 'HEAD';
    const text = (showsHeads ? heads.join('') : '') + (isHead || isDropped ? '' : outcome.body);
    const name = options.remoteName ? target.path.split('?')[0]!.split('/').at(-1) : options.output;
    if (options.remoteName && name === '') return failed({ code: 23, text: 'Remote file name has no length' });
    const file = options.outputDir && !isPrinted(options) ? `${options.outputDir}/${name}` : name;
    const folder = normalizePath(`${file}/..`, process.cwd);
    if (file && options.createDirs && !process.fs.exists(folder)) process.fs.makeFolder(folder);
    if (file === undefined || file === '-') showPage(process, text);
    else if (!writeFile(process, file, text)) status = 23;
  }
  if (options.dumpHeader !== undefined && options.dumpHeader !== '-')
    writeFile(process, options.dumpHeader, heads.join(''));
  const waited = Math.floor((sim.now - begun) / millisecond);
  const cut = { code: 28, text: `Operation timed out after ${waited} milliseconds with ${size} bytes received` };
  const refusal = refusedByServer ? { code: 22, text: refusalOf(got) } : outcome.isCut ? cut : undefined;
  if (refusal) {
    if (!quiet) process.stderr(`curl: (${refusal.code}) ${refusal.text}\n`);
    status = refusal.code;
  }
  writeOut(process, options, got, refusal, progress);
  return status;
}

/**
 * `curl [OPTION...] URL...` sends HTTP requests with the given method, headers and body. It exits with the real curl's
 * codes.
 */
export const curl: Program = function* (process) {
  const words = process.argv.slice(1);
  if (words.includes('--version') || words.includes('-V')) {
    process.stdout(
      `curl ${version} (${isGnu(process) ? 'x86_64-pc-linux-gnu' : 'x86_64-alpine-linux-musl'}) libcurl/${version}\nProtocols: http https\n`,
    );
    return 0;
  }
  if (words.length === 0) {
    process.stderr("curl: try 'curl --help' or 'curl --manual' for more information\n");
    return 2;
  }
  if (words.includes('--help') || words.includes('-h')) {
    process.stdout('Usage: curl [options...] <url>\n');
    return 0;
  }
  const readsInput = words.some(
    (word, at) =>
      /^(?:-\w+|\w+=?)?@(?:-|\/dev\/stdin)$/.test(word) ||
      (word === '-' && /^(?:-\w*T|--upload-file)$/.test(words[at - 1] ?? '')),
  );
  const options = readCurl(readsInput ? derive(process, { stdin: textInput(yield* readAll(process)) }) : process);
  if ('code' in options) {
    if (options.isGap) noteGap(process, options.text);
    process.stderr(`curl: ${options.text}\ncurl: try 'curl --help' or 'curl --manual' for more information\n`);
    return options.code;
  }
  if (options.urls.length === 0) {
    process.stderr('curl: (2) no URL specified\n');
    return 2;
  }
  let status = 0;
  let next = 0;
  const kept = new KeptConnections();
  for (const [index, text] of options.urls.entries()) {
    const urls = options.globOff ? [{ url: text, parts: [] }] : expandUrlGlobs(text);
    if ('code' in urls) {
      if (!options.silent || options.showError) process.stderr(`curl: ${urls.text}\n`);
      return urls.code;
    }
    for (const { url, parts } of urls) {
      const output = options.outputs[index]?.replace(
        /#(\d)/g,
        (word, place: string) => parts[Number(place) - 1] ?? word,
      );
      if (options.spacing && next > process.sim.now) yield sleep(process.sim, next - process.sim.now);
      next = process.sim.now + Math.floor(options.spacing ?? 0);
      status = yield* fetchOne(process, { ...options, output, kept, index }, url);
      if (status !== 0 && options.failEarly) return status;
    }
  }
  return status;
};
