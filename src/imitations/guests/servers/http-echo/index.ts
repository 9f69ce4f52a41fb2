import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { askedPath } from '../../../../simulation/daemon/guests/site';
import { startLog } from '../../../../simulation/daemon/guests/start';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { clientPort } from '../../../../simulation/unix/capture';
import { formattedTime } from '../../../../simulation/unix/programs/system/date';

/** Imitates `hashicorp/http-echo`, which responds to each request with the text given on its command line. */
class HttpEcho implements Server {
  constructor(private readonly process: Process) {}

  /** Reads an option from `-NAME=VALUE`, `--NAME VALUE`, or else the variable `ECHO_NAME`. */
  #setting(name: string): string | undefined {
    const { argv, env } = this.process;
    const at = argv.findIndex((word) => new RegExp(`^--?${name}(?:=|$)`).test(word));
    if (at < 0) return env.get(`ECHO_${name.toUpperCase()}`);
    return argv[at]!.includes('=') ? argv[at]!.replace(/^.*?=/s, '') : argv[at + 1];
  }

  get address(): string {
    return this.#setting('listen') ?? ':5678';
  }

  listens(port: number): boolean {
    return this.address.endsWith(`:${port}`);
  }

  answer(_port: number, request: HttpRequest): HttpReply {
    const headers = {
      'x-app-name': 'http-echo',
      'x-app-version': '1.0.0',
      'content-type': 'text/plain; charset=utf-8',
    };
    if (askedPath(request) === '/health') return { status: 200, headers, body: '{"status":"ok"}\n' };
    const [status, body] = [Number(this.#setting('status-code') ?? 200), `${this.#setting('text') ?? 'hello-world'}\n`];
    const {
      client = '127.0.0.1',
      method,
      headers: { host = '', 'user-agent': agent = '' },
      isProbe,
    } = request;
    const time = formattedTime(this.process.sim.now, '%Y/%m/%d %H:%M:%S');
    if (!isProbe)
      this.process.stdout(
        `${time} ${host} ${client}:${clientPort(this.process.sim.now)} "${method} ${askedPath(request)} HTTP/1.1" ${status} ${body.length} "${agent}" 12.5µs\n`,
      );
    return { status, headers, body };
  }
}

export const httpEcho: Guest = {
  servers: {
    'http-echo': {
      open: ({ process }) => new HttpEcho(process),
      log: startLog((usual, { process }) => usual.replace(':5678', () => new HttpEcho(process).address)),
    },
  },
};
