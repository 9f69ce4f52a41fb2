import { millisecond, second, timestamp } from '../../../runtime';
import { awaitSlowAnswer } from '../../answer-time';
import { derive } from '../../derive';
import { normalizePath } from '../../files/file-system';
import { readAll } from '../../input';
import type { Options } from '../../options';
import { readOptions, refuse } from '../../options';
import type { Process, Program } from '../../process';
import { onTerminal, sleep } from '../../process';
import type { Run } from '../../run-command';
import { resolveHostAddresses } from '../dns/dns-client';
import { awaitConnectFailure, failureText } from '../network/connection';
import { writeFile } from '../text/tee';
import { reportUnsimulated } from '../without';
import type { Cookies } from './curl-cookies';
import { cookiesFor, cookiesIn, keepCookies } from './curl-cookies';
import type { HttpAnswer } from './http';
import { httpRequest } from './http';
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

/** GNU wget's exit codes for network, certificate, authentication and server errors. */
const ofNetwork = 4;
const ofCertificate = 5;
const ofLogin = 6;
const ofServer = 8;

/** GNU wget's long options with their letters. An option without a letter gets an unused punctuation character. */
const long: Readonly<Record<string, string>> = {
  ...{ quiet: 'q', verbose: 'v', continue: 'c', timestamping: 'N', 'server-response': 'S', recursive: 'r' },
  ...{ 'output-document': 'O', 'output-file': 'o', 'append-output': 'a', 'input-file': 'i', timeout: 'T', tries: 't' },
  ...{ 'directory-prefix': 'P', 'user-agent': 'U', wait: 'w', execute: 'e', 'inet4-only': '4', 'inet6-only': '6' },
  ...{ spider: '!', 'retry-connrefused': '@', 'no-verbose': '#', 'no-clobber': '$', 'show-progress': '%' },
  ...{ header: '^', 'post-data': '&', 'post-file': '*', user: '(', password: ')', waitretry: '+' },
  ...{ 'http-user': '(', 'http-password': ')', mirror: 'm', 'page-requisites': 'p' },
  ...{ method: '<', referer: '>', 'connect-timeout': 'T', 'force-directories': 'x', 'retry-on-http-error': '?' },
  ...{ 'load-cookies': ':', 'save-cookies': ';', 'no-check-certificate': '[', 'ca-certificate': ']' },
  ...{ 'body-data': '&', 'body-file': '*', 'max-redirect': '{', 'content-on-error': '}', 'content-disposition': '|' },
  ...Object.fromEntries(
    'keep-session-cookies random-wait no-cache no-proxy no-cookies no-hsts background trust-server-names no-dns-cache auth-no-challenge https-only no-directories'
      .split(' ')
      .map((name) => [name, '=']),
  ),
  ...Object.fromEntries(
    'progress read-timeout dns-timeout limit-rate secure-protocol certificate private-key'
      .split(' ')
      .map((name) => [name, '~']),
  ),
};

const letters = { v: '#', c: '$' } as const;

function plainSpeed(size: number): readonly [figure: string, unit: string] {
  const steps = ['', 'K', 'M', 'G'];
  let speed = size * 1_000;
  let step = 0;
  for (; speed >= 1_024 && step < 3; step++) speed /= 1_024;
  return [speed.toFixed(speed >= 99.95 ? 0 : speed >= 9.995 ? 1 : 2), steps[step]!];
}

/** Returns wget's progress display: rows of dots, or a bar on a terminal. */
function progress(process: Process, name: string, size: number): string {
  const [figure, unit] = plainSpeed(size);
  if (onTerminal(process, 2))
    return `\r${name.slice(0, 19).padEnd(20)}100%[===================>] ${String(size).padStart(7)}  --.-KB/s    in 0.001s  \n\n`;
  let rows = '';
  for (let from = 0; from === 0 || from < size; from += 51_200) {
    const upTo = Math.min(size, from + 51_200);
    const dots = '.'.repeat(Math.floor((upTo - from) / 1_024)).replace(/.{1,10}/g, ' $&');
    const share = size === 0 ? 100 : Math.floor((upTo * 100) / size);
    const speed = `${figure}${unit}`.padStart(5);
    rows += `${String(from / 1_024).padStart(6)}K${dots.padEnd(55)}${String(share).padStart(3)}% ${speed}${upTo === size ? '=0.001s' : ' 0s'}\n`;
  }
  return `\n${rows}\n`;
}

/** The state that all URLs of one wget command share: connections, cookies and the `-O` file. */
type Session = Cookies & { readonly kept: KeptConnections; hasWritten: boolean };

/** Downloads one URL for GNU wget: sends the requests, prints the progress and saves the result. */
class Download {
  /** True if a redirect has turned the POST into a GET. */
  #isGet = false;

  constructor(
    private readonly process: Process,
    private readonly options: Options,
    private readonly url: string,
    private readonly first: Target,
    private readonly session: Session,
  ) {}

  #tell(text: string): void {
    if (!this.options.has('q') && !this.options.has('#')) this.process.stderr(text);
  }

  get #time(): string {
    return timestamp(this.process.sim.now).slice(0, 19).replace('T', ' ');
  }

  #request(target: Target) {
    const { options, process } = this;
    const file = options.value('*');
    const body = this.#isGet
      ? undefined
      : (options.value('&') ?? (file && process.fs.read(normalizePath(file, process.cwd))));
    const cookie = cookiesFor(this.session, target.authority, target.path);
    const user = options.value('(') ?? target.user;
    const headers: Record<string, string> = {
      host: target.authority,
      'user-agent': options.value('U') ?? 'Wget/1.21.4',
      accept: '*/*',
      'accept-encoding': 'identity',
      ...(user !== undefined && {
        authorization: `Basic ${base64(options.value(')') === undefined ? user : `${user}:${options.value(')')}`)}`,
      }),
      ...(options.values.has('>') && { referer: options.value('>')! }),
      connection: 'Keep-Alive',
      ...(cookie && { cookie }),
      ...(body !== undefined && {
        'content-type': 'application/x-www-form-urlencoded',
        'content-length': String(byteLength(body)),
      }),
    };
    for (const line of options.values.get('^') ?? []) {
      const header = parseHeader(line);
      if (header) headers[header[0]] = header[1];
    }
    return httpRequest(target.path, {
      isPlain: target.scheme === 'http',
      tls: tlsOffer(target),
      method: this.#isGet ? 'GET' : (options.value('<')?.toUpperCase() ?? (body === undefined ? 'GET' : 'POST')),
      headers,
      body: body ?? '',
    });
  }

  /** Sends the request, with retries. Returns the server's response, or an exit code if there is none. */
  *#ask(target: Target, url: string): Run<HttpAnswer | number> {
    const { options, process } = this;
    const tries = Number(options.value('t') ?? 20) || Number.POSITIVE_INFINITY;
    const place = `${target.host}:${target.port}`;
    for (let attempt = 1; ; attempt++) {
      this.#tell(`--${this.#time}--  ${attempt > 1 ? `(try:${String(attempt).padStart(2)})  ` : ''}${url}\n`);
      const open = this.session.kept.addressOf(target);
      const [address] = open ? [open] : yield* resolveHostAddresses(process, target.host);
      const isNumber = address === target.host;
      if (open) this.#tell(`Reusing existing connection to ${place}.\n`);
      else if (!isNumber && attempt === 1)
        this.#tell(`Resolving ${target.host} (${target.host})... ${address ?? 'failed: Name or service not known.'}\n`);
      if (address === undefined) {
        if (!options.has('q')) process.stderr(`wget: unable to resolve host address ‘${target.host}’\n`);
        return ofNetwork;
      }
      if (!open)
        this.#tell(
          `Connecting to ${isNumber ? place : `${target.host} (${target.host})|${address}|:${target.port}`}... `,
        );
      const shown =
        target.scheme === 'https' && process.outside && !open && !options.has('[')
          ? yield* process.outside.handshake(process, address, target, options.value(']'))
          : undefined;
      if (shown && (shown.problem || !shown.fits)) {
        const name = `‘${target.host}’`;
        const reason = shown.problem?.number === 10 ? 'has expired' : "doesn't have a known issuer";
        const why =
          (shown.problem
            ? `ERROR: The certificate of ${name} is not trusted.\nERROR: The certificate of ${name} ${reason}.\n`
            : '') + (shown.fits ? '' : `The certificate's owner does not match hostname ${name}\n`);
        this.#tell('connected.\n');
        if (!options.has('q')) process.stderr(why);
        return ofCertificate;
      }
      const limit = Number(options.value('T')) || 900;
      const terms = { isInsecure: options.has('['), authorities: options.value(']'), idleTime: limit };
      const isOverIPv6 = isIPv6(target) || (options.has('6') && target.host === 'localhost');
      const request = { ...this.#request(target), terms, isOverIPv6, ...(shown && { isSequel: true }) };
      const outcome = yield* this.session.kept.ask(process, target, address, request);
      if (outcome.kind === 'answer') {
        if (!open) this.#tell('connected.\n');
        if (outcome.failure) {
          this.#tell(`ERROR: ${outcome.failure.text}\n`);
          return outcome.failure.code === 60 ? ofCertificate : ofNetwork;
        }
        const answer = yield* awaitSlowAnswer(process, outcome, limit);
        if (!answer || answer.isCut) {
          this.#tell('HTTP request sent, awaiting response... Read error (Connection timed out) in headers.\n');
          if (yield* this.#retries(attempt, tries)) continue;
          return ofNetwork;
        }
        yield sleep(process.sim, millisecond);
        if (answer.tls) {
          this.#tell(`OpenSSL: ${tlsAlerts[answer.tls]}\nUnable to establish SSL connection.\n`);
          return ofNetwork;
        }
        if (answer.raw === '') {
          this.#tell('HTTP request sent, awaiting response... No data received.\n');
          if (yield* this.#retries(attempt, tries)) continue;
          return ofNetwork;
        }
        if (attempt < tries && options.value('?')?.split(',').includes(String(answer.status))) {
          yield* this.#retries(attempt, tries);
          continue;
        }
        if (target.scheme !== 'https' || target.port === 443 || answer.secure) return answer;
        this.#tell('OpenSSL: error:0A00010B:SSL routines::wrong version number\nUnable to establish SSL connection.\n');
        return ofNetwork;
      }
      const failure = yield* awaitConnectFailure(process, outcome, Number(options.value('T') ?? 134) * second);
      this.#tell(`failed: ${failureText(process, failure)}.\n`);
      if (failure === 'refused' ? !options.has('@') : failure !== 'timeout') return ofNetwork;
      if (!(yield* this.#retries(attempt, tries))) return ofNetwork;
    }
  }

  /** Waits before the next attempt. Returns false if no attempts are left. */
  *#retries(attempt: number, tries: number): Run<boolean> {
    this.#tell(attempt >= tries ? 'Giving up.\n\n' : 'Retrying.\n\n');
    if (attempt >= tries) return false;
    yield sleep(this.process.sim, Math.min(attempt, Number(this.options.value('+') ?? 10)) * second);
    return true;
  }

  *run(): Run {
    const { options, process } = this;
    const isSpider = options.has('!');
    const [path = '', query] = this.first.path.split(/\?(.*)/s);
    const ending = query && !options.has('|') ? `?${query.replaceAll('/', '%2F')}` : '';
    const own = (path.split('/').at(-1) || 'index.html') + ending;
    const inFolder = options.value('P') === undefined ? own : `${options.value('P')!.replace(/\/$/, '')}/${own}`;
    const exists = (name: string) => process.fs.exists(normalizePath(name, process.cwd));
    if (options.has('$') && exists(options.value('O') ?? inFolder)) {
      this.#tell(`File ‘${options.value('O') ?? inFolder}’ already there; not retrieving.\n\n`);
      return Number(options.values.has('O'));
    }
    if (isSpider) this.#tell('Spider mode enabled. Check if remote file exists.\n');
    let [target, url] = [this.first, this.url];
    for (let redirects = 0; ; redirects++) {
      const got = yield* this.#ask(target, url);
      if (typeof got === 'number') return got;
      const status = statusLine(got).replace(/^\S+ /, '');
      const headers = answerHeaders(process, got);
      keepCookies(process, this.session, target.authority, got.headers['set-cookie']);
      this.#tell(`HTTP request sent, awaiting response... ${options.has('S') ? '' : status}\n`);
      if (options.has('S'))
        process.stderr(`  ${statusLine(got)}\n${headers.map(([name, value]) => `  ${name}: ${value}\n`).join('')}`);
      const location = headerIn(headers, 'location');
      if ([301, 302, 303, 307, 308].includes(got.status) && location !== undefined) {
        this.#tell(`Location: ${location} [following]\n`);
        url = redirectedUrl(target, location);
        this.#isGet ||= got.status < 307 && /^post$/i.test(options.value('<') ?? 'post');
        const most = Number(options.value('{') ?? 20);
        const next = parseUrl(url);
        if (!next || redirects >= most) {
          this.#tell(next ? `${most} redirections exceeded.\n` : `${url}: Unsupported scheme.\n`);
          return ofServer;
        }
        target = next;
        continue;
      }
      if (got.status >= 400) {
        const text = `${this.#time} ERROR ${status.replace(' ', ': ')}.\n`;
        if (isSpider && !options.has('#')) this.#tell('Remote file does not exist -- broken link!!!\n\n');
        else if (!options.has('q')) process.stderr(options.has('#') ? `${url}:\n${text}` : `${text}\n`);
        if (options.has('}')) this.#keep(got.body, url, inFolder);
        else if (!isSpider && (options.value('O') ?? '-') !== '-') this.#write(options.value('O')!, '');
        return got.status === 401 ? ofLogin : ofServer;
      }
      const type = headerIn(headers, 'content-type')?.replace(/;.*/, '');
      this.#tell(`Length: ${headerIn(headers, 'content-length') ?? 'unspecified'}${type ? ` [${type}]` : ''}\n`);
      if (!isSpider) return this.#keep(got.body, url, inFolder);
      if (options.has('#') && !options.has('q')) process.stderr(`${this.#time} URL: ${url} ${status}\n`);
      this.#tell('Remote file exists.\n\n');
      return 0;
    }
  }

  #write(name: string, text: string): boolean {
    const { options, process, session } = this;
    const folder = normalizePath(`${name}/..`, process.cwd);
    const stderr = (message: string) => process.stderr(message.replace(`${process.argv[0]}: ${name}`, () => name));
    if (options.values.has('P') && !process.fs.isFolder(folder)) process.fs.makeFolder(folder);
    const appends = session.hasWritten;
    session.hasWritten = options.values.has('O');
    return writeFile(derive(process, { stderr }), name, text, appends);
  }

  /** Saves the downloaded body to its file, or prints it, and returns the exit code. */
  #keep(body: string, url: string, inFolder: string): number {
    const { options, process } = this;
    const size = byteLength(body);
    let name = options.value('O') ?? inFolder;
    const isSame = options.has('N') || options.has('c') || options.value('O') !== undefined;
    for (let at = 1; !isSame && process.fs.exists(normalizePath(name, process.cwd)); at++) name = `${inFolder}.${at}`;
    const isPrinted = name === '-';
    this.#tell(`Saving to: ‘${isPrinted ? 'STDOUT' : name}’\n`);
    if (isPrinted) process.stdout(body);
    else if (!this.#write(name, body)) return 1;
    if (!options.has('q') || options.has('%')) {
      if (!options.has('#') || options.has('%')) process.stderr(progress(process, name.split('/').at(-1)!, size));
    }
    const [figure, unit] = plainSpeed(size);
    if (options.has('#') && !options.has('q'))
      process.stderr(`${this.#time} URL:${url} [${size}/${size}] -> "${name}" [1]\n`);
    this.#tell(
      `${this.#time} (${figure} ${unit}B/s) - ${isPrinted ? 'written to stdout' : `‘${name}’ saved`} [${size}/${size}]\n\n`,
    );
    return 0;
  }
}

/** Simulates GNU `wget`, as installed on Debian and Ubuntu. */
export const gnuWget: Program = function* (process) {
  // `-nv` and `-nc` are two-letter options. The other `-n` options have no effect in the simulation.
  const words = process.argv
    .slice(1)
    .flatMap((word) =>
      /^-n[a-zA-Z]$/.test(word) ? (word[2]! in letters ? [`-${letters[word[2] as 'v' | 'c']}`] : []) : [word],
    );
  if (words.includes('--version') || words.includes('-V')) {
    process.stdout('GNU Wget 1.21.4 built on linux-gnu.\n');
    return 0;
  }
  const options = readOptions(words, {
    flags: 'qvcNSrpkxLbFmEHK46!@#$%=[}|',
    values: 'OoaiTtPUweARlDIBQX^&*()+~<>?:;]{',
    long,
  });
  const explain = "Usage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n";
  if (options.wrong !== undefined) {
    process.stderr(`wget: ${options.wrong}\n${explain}`);
    return 2;
  }
  if (['r', 'm', 'p'].some(options.has)) return reportUnsimulated(process, 'recursive downloads');
  if (options.has('x')) return refuse(process, '--force-directories');
  const log = options.value('o') ?? options.value('a');
  if (log !== undefined && !writeFile(process, log, '', !options.values.has('o'))) return 1;
  const jar = options.value(':');
  const session = {
    kept: new KeptConnections(),
    cookies: jar ? cookiesIn(process, jar) : [],
    cookieJar: options.value(';'),
    hasWritten: false,
  };
  const logging =
    log === undefined ? process : derive(process, { stderr: (text) => writeFile(process, log, text, true) });
  const list = options.value('i');
  const content =
    list === undefined
      ? ''
      : list === '-'
        ? yield* readAll(process)
        : process.fs.read(normalizePath(list, process.cwd));
  const urls = [...options.operands, ...(content ?? '').split(/\s+/).filter((url) => url !== '')];
  if (urls.length === 0) {
    process.stderr(
      content === undefined
        ? `${list}: No such file or directory\nNo URLs found in ${list}.\n`
        : `wget: missing URL\n${explain}`,
    );
    return 1;
  }
  let status = 0;
  for (const given of urls) {
    const target = parseUrl(given);
    if (!target || !['http', 'https'].includes(target.scheme)) {
      process.stderr(target ? `${given}: Unsupported scheme ‘${target.scheme}’.\n` : `${given}: Invalid host name.\n`);
      status ||= 1;
      continue;
    }
    const url = /^[a-z]+:\/\//i.test(given) ? given : `http://${given}`;
    const code = yield* new Download(
      logging,
      options,
      url.replace(/^([a-z]+:\/\/[^/?]+)$/i, '$1/'),
      target,
      session,
    ).run();
    // With several errors, the lowest exit code wins, but any other code takes precedence over 1.
    if (code !== 0) status = status > 1 && code > 1 ? Math.min(status, code) : Math.max(status, code);
  }
  return status;
};
