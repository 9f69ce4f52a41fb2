// Runs nginx and HAProxy that are installed as packages on a machine. A shell starts them, and a marker file on the
// machine's disk records that they run.

import type { MachineServer, StartedServer } from '../../../formats/machine-servers';
import { parseStartedServer, serverAt, serverMark, serverVersions } from '../../../formats/machine-servers';
import { Haproxy } from '../../../proxies/haproxy/haproxy';
import { Nginx } from '../../../proxies/nginx/nginx';
import type { Guest, Server } from '../../../simulation/daemon/guest';
import { hasTls } from '../../../simulation/daemon/guest';
import type { Simulation } from '../../../simulation/runtime';
import type { HttpOutcome, HttpRequest, Process } from '../../../simulation/unix';
import { httpRequest } from '../../../simulation/unix';
import { withAnswerDelay } from '../../../simulation/unix/answer-time';
import type { Files } from '../../../simulation/unix/files';
import { addToLog } from '../../../simulation/unix/log-file';
import { certificatesIn, tlsHello } from '../../../simulation/unix/programs/http/http';

/** The maximum nesting of requests, which stops a server that proxies to itself. */
const deepest = 4;

type Surroundings = Pick<Process, 'fs' | 'hostname' | 'http' | 'sim' | 'stderr' | 'stdout'>;

/**
 * Builds a minimal process for nginx or HAProxy, with only the parts they use. Host names resolve as they did when the
 * server started.
 */
export function serverProcess(name: MachineServer, { file, hosts }: StartedServer, around: Surroundings): Process {
  const { fs, hostname, http, sim, stderr, stdout } = around;
  const names = [...hosts].map(([host, address]) => `${address} ${host}\n`).join('');
  const files: Pick<Files, 'exists' | 'isFolder' | 'list' | 'read' | 'resolve' | 'stat' | 'write'> = {
    read: (path) => (path === '/etc/hosts' ? names : fs.read(path)),
    exists: (path) => fs.exists(path),
    isFolder: (path) => fs.isFolder(path),
    list: (path) => fs.list(path),
    resolve: (path) => fs.resolve(path),
    write: (path, text) => fs.write(path, text),
    stat: (path, link) => fs.stat(path, link),
  };
  return {
    argv: [name, name === 'nginx' ? '-c' : '-f', file] as readonly string[],
    env: new Map([['NGINX_VERSION', serverVersions.nginx]]),
    cwd: '/',
    user: 'root',
    isOfMachine: true,
    fs: files,
    http: (host, port, request) => http(hosts.get(host) ?? host, port, request),
    hostname,
    sim,
    stderr,
    stdout,
  } as Process;
}

/** The servers of one machine. Each loads its configuration at the first request after a start or reload. */
class MachineServers {
  readonly #opened = new Map<MachineServer, { readonly mark: string | undefined; readonly site: Server | undefined }>();
  /** The number of requests in progress. */
  #depth = 0;

  /** `http` sends a request from this machine. */
  constructor(
    private readonly sim: Simulation,
    private readonly fs: Files,
    private readonly hostname: string,
    private readonly http: (host: string, port: number, request: HttpRequest) => HttpOutcome,
  ) {}

  /** Handles a request to a port. Returns undefined if no server listens there. */
  answer(port: number, request: HttpRequest): HttpOutcome | undefined {
    const name = serverAt(this.fs, port);
    if (name === undefined || this.#depth >= deepest) return undefined;
    const mark = this.fs.read(serverMark(name));
    if (this.#opened.get(name)?.mark !== mark) this.#opened.set(name, { mark, site: this.#open(name, mark) });
    const { site } = this.#opened.get(name)!;
    if (!site?.listens?.(port, request.client)) return undefined;
    const known = {
      kind: 'answer',
      hops: [`${name} on ${this.hostname} port ${port}`],
      secure: hasTls(site, port),
    } as const;
    if (request.method === tlsHello)
      return {
        ...known,
        status: 200,
        headers: {},
        body: certificatesIn(this.fs.read(site.certificateFile?.(port, request) ?? '')),
      };
    this.#depth++;
    try {
      const [{ headers = {}, hops = [], ...reply }, took, behind] = withAnswerDelay(() => site.answer(port, request));
      return {
        ...known,
        ...reply,
        headers,
        hops: [...known.hops, ...hops],
        took,
        held: behind && { ...behind, isPassed: true },
      };
    } finally {
      this.#depth--;
    }
  }

  #open(name: MachineServer, mark: string | undefined): Server | undefined {
    const { fs, sim, hostname, http } = this;
    const log = (file: string) => (text: string) => {
      const path = name === 'nginx' ? `/var/log/nginx/${file}.log` : '/var/log/haproxy.log';
      addToLog(fs, path, text);
    };
    const process = serverProcess(name, parseStartedServer(mark), {
      fs,
      sim,
      hostname,
      http: (host, port, request) => http(host, port, typeof request === 'string' ? httpRequest(request) : request),
      stdout: log('access'),
      stderr: log('error'),
    });
    try {
      return name === 'nginx' ? new Nginx(process) : new Haproxy(process);
    } catch {
      // The configuration became invalid after the server started, so the request is treated as if nothing listened.
      return undefined;
    }
  }
}

export const onMachine: Guest = { onMachine: (...machine) => new MachineServers(...machine) };
