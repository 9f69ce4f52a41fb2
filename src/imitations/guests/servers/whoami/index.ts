import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { startLog } from '../../../../simulation/daemon/guests/start';
import { stripPrefixLength } from '../../../../simulation/network/address';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { delayAnswer } from '../../../../simulation/unix/answer-time';
import { clientPort } from '../../../../simulation/unix/capture';
import { optionValue } from '../../../../simulation/unix/option-value';
import { headerName } from '../../../../simulation/unix/programs/http/http-client';

/** Imitates `traefik/whoami`, which responds with its host name, its addresses and the request. */
class Whoami implements Server {
  readonly waits = true;
  /** The status code of `/health`, which a POST request can set. */
  #health = 200;

  constructor(private readonly process: Process) {}

  listens(port: number): boolean | undefined {
    const { argv, env } = this.process;
    const told = optionValue(argv, '--port', '-port') ?? env.get('WHOAMI_PORT_NUMBER');
    return told ? Number(told) === port : undefined;
  }

  answer(_port: number, { method, path, headers, body, client }: HttpRequest): HttpReply {
    const { hostname, machine, sandbox, env, argv } = this.process;
    const [place] = path.split('?');
    if (place === '/health') {
      if (method === 'POST' && /^[1-5]\d\d$/.test(body.trim())) this.#health = Number(body);
      return { status: method === 'POST' ? 200 : this.#health, body: '' };
    }
    const [, wait, unit] = /[?&]wait=([\d.]+)(ms|s|m)(?:&|$)/.exec(path) ?? [];
    if (wait) delayAnswer(Number(wait) * (unit === 'ms' ? 1 : unit === 's' ? 1_000 : 60_000));
    const gateway = sandbox?.gatewayEndpoint;
    const addresses = [...(sandbox?.endpoints ?? []), ...(gateway ? [gateway] : [])].map((one) =>
      stripPrefixLength(one.address),
    );
    const ip = ['127.0.0.1', ...(machine?.loopback6 ? ['::1'] : []), ...new Set(addresses.filter(Boolean))];
    const remote = `${client ?? '127.0.0.1'}:${clientPort(this.process.sim.now)}`;
    const name = optionValue(argv, '--name', '-name') ?? (env.get('WHOAMI_NAME') || undefined);
    if (place === '/api') {
      const known = Object.fromEntries(Object.entries(headers).map(([name, value]) => [headerName(name), [value]]));
      const { Host = [''], ...others } = known;
      const value = { hostname, ip, headers: others, url: path, host: Host[0], method, name, remoteAddr: remote };
      return { status: 200, headers: { 'content-type': 'application/json' }, body: `${JSON.stringify(value)}\n` };
    }
    const { host = '', 'user-agent': agent, ...others } = headers;
    const rest = Object.keys(others).sort();
    const lines = [
      ...(name ? [`Name: ${name}`] : []),
      `Hostname: ${hostname}`,
      ...ip.map((one) => `IP: ${one}`),
      `RemoteAddr: ${remote}`,
      `${method} ${path} HTTP/1.1`,
      `Host: ${host}`,
      ...(agent === undefined ? [] : [`User-Agent: ${agent}`]),
      ...rest.map((one) => `${headerName(one)}: ${others[one]}`),
      '',
    ];
    const type = { 'content-type': 'text/plain; charset=utf-8' };
    return { status: 200, headers: type, body: `${lines.join('\n')}\n${body}` };
  }
}

export const whoami: Guest = {
  servers: {
    whoami: {
      open: ({ process }) => new Whoami(process),
      log: startLog((usual, { process }) =>
        usual.replace('port 80', () => `port ${optionValue(process.argv, '--port', '-port') ?? 80}`),
      ),
    },
  },
};
