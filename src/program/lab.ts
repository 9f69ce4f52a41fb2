import type { DnsReply, LabFaultRequest, LabPlane, Trouble } from '../api';
import { addressPlaces } from '../api';
import { EngineClient } from '../client/engine-client';
import type { LabClient, LabResetKind } from '../client/lab-client';
import { HttpTransport } from '../client/node/http-transport';
import { EngineApiError } from '../client/transport';
import { escapeJson, formatJson } from '../formats/one-line';
import { outcomeText } from '../views/model/http-outcome';
import { t } from '../views/model/l10n';
import { isByDesign, troubleText } from '../views/model/trouble-text';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { commands, subcommandsOf } from './options/table';
import { didYouMean } from './options/words';
import { printError, UsageError } from './usage';

const planes = new Map<string, LabPlane>([
  ['4789', 'data'],
  ['7946', 'gossip'],
  ['2377', 'control'],
  ['esp', 'esp'],
]);

export async function lab(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('lab', args);
  if (values.help) return printHelp('lab');

  const host = values.host ?? process.env.DOCKER_HOST;
  if (!host) throw new UsageError('give the address of an engine with --host');
  const transport = new HttpTransport(host);
  try {
    await runLabCommand(new EngineClient(transport), positionals, process.stdout.isTTY);
    return 0;
  } catch (error) {
    throw explainError(host, error as NodeJS.ErrnoException);
  } finally {
    transport.close();
  }
}

/** Rewords the error if no engine answers, or if the engine isn't simulated. */
function explainError(host: string, error: NodeJS.ErrnoException): Error {
  if (error.code === 'ENOENT' || error.code === 'ECONNREFUSED') {
    return new Error(`no engine answers at ${host}: is 'swarmscope serve' running?`);
  }
  if (error instanceof EngineApiError && error.status === 404 && error.message === 'page not found') {
    return new Error(`the engine at ${host} is a real one: lab is for simulations`);
  }
  return error;
}

export async function runLabCommand(engine: EngineClient, words: readonly string[], isTerminal = false): Promise<void> {
  const client = engine.lab;
  const [verb, ...rest] = words;
  const need = (what: string): string => {
    const [first] = rest;
    if (first === undefined) throw new UsageError(`lab ${verb}: give ${what}`);
    return first;
  };
  switch (verb) {
    case 'reset':
      return client.reset(resetKind(rest[0] ?? 'swarm3'));
    case 'poweroff':
      await client.addFault({ kind: 'node down', node: hostname(need('a node')) });
      return;
    case 'kill':
    case 'stop':
      await client.addFault({
        kind: 'node down',
        node: hostname(need('a node')),
        engine: verb === 'kill' ? 'killed' : 'stopped',
      });
      return;
    case 'start':
      return client.power(hostname(need('a node')), 'on');
    case 'cut':
      await client.addFault({ kind: 'cut', node: hostname(need('a node')) });
      return;
    case 'block': {
      const node = hostname(need('a node'));
      const plane = planes.get(rest[1]?.toLowerCase().replace(/\/(?:tcp|udp)$/, '') ?? '');
      if (!plane) throw new UsageError(`lab block: give a node and one of ${[...planes.keys()].join(', ')}`);
      await client.addFault({ kind: 'cut', node, plane });
      return;
    }
    case 'mtu':
      await client.addFault({
        kind: 'large packets',
        node: hostname(need('a node')),
        largest: Number(rest[1] ?? 1_400),
      });
      return;
    case 'advertise': {
      const node = hostname(need('a node'));
      const place = addressPlaces.find((known) => known === rest[1]);
      if (!place) throw new UsageError(`lab advertise: give a node and one of ${addressPlaces.join(', ')}`);
      await client.addFault({ kind: 'wrong address', node, place });
      return;
    }
    case 'offload':
      await client.addFault({ kind: 'checksum offload', node: hostname(need('a node')) });
      return;
    case 'no-ipvs':
      await client.addFault({ kind: 'no ipvs', node: hostname(need('a node')) });
      return;
    case 'stale':
      await client.addFault({
        kind: 'stale record',
        container: need('a task'),
        ...(rest[1] && { node: hostname(rest[1]) }),
      });
      return;
    case 'trace':
      return trace(client, rest);
    case 'partition':
      await client.addFault({ kind: 'partition', groups: rest.map((group) => group.split(',').map(hostname)) });
      return;
    case 'heal':
      for (const fault of await client.faults()) await client.removeFault(fault.id);
      return;
    case 'clock':
      return clock(client, rest);
    case 'dns':
      return dns(engine, rest, isTerminal);
    case 'dns-upstream':
      return upstream(client, need('on or off'));
    case 'explain':
      print(await client.explain(need('a task')));
      return;
    case 'journal':
      process.stdout.write(await client.journal());
      return;
    default:
      throw new UsageError(
        verb === undefined
          ? "lab: give a command; 'swarmscope lab --help' lists them"
          : `lab: unknown command: ${verb}; 'swarmscope lab --help' lists them${didYouMean(verb, subcommandsOf(commands.lab))}`,
      );
  }
}

function print(value: unknown): void {
  process.stdout.write(formatJson(value));
}

/** Expands a short node name: `n1` is swarm-1. */
function hostname(text: string): string {
  const short = /^n(\d+)$/.exec(text);
  return short ? `swarm-${short[1]}` : text;
}

function resetKind(text: string): LabResetKind {
  if (text === 'none' || text === 'swarm1' || text === 'swarm3' || text === 'managers3') return text;
  throw new UsageError(`lab reset: none, swarm1, swarm3 or managers3, not '${text}'`);
}

async function clock(client: LabClient, [verb, value]: readonly string[]): Promise<void> {
  switch (verb) {
    case undefined:
      return print(await client.clock());
    case 'pause':
      return print(await client.setClock({ paused: true }));
    case 'resume':
      return print(await client.setClock({ paused: false }));
    case 'step': {
      const milliseconds = Number(value);
      if (value !== undefined && !(milliseconds >= 0))
        throw new UsageError('lab clock step: give milliseconds, or nothing');
      return print(await client.step(value === undefined ? {} : { milliseconds }));
    }
    case 'speed': {
      const speed = value === 'max' ? 0 : Number(value);
      if (!(speed >= 0 && Number.isFinite(speed))) throw new UsageError('lab clock speed: give a number or max');
      return print(await client.setClock({ speed }));
    }
    default:
      throw new UsageError(`lab clock: unknown command: ${verb}`);
  }
}

/** `dns on|off` is short for `dns-upstream on|off`. */
async function dns(client: EngineClient, [from, name, type]: readonly string[], isTerminal: boolean): Promise<void> {
  if (name === undefined && (from === 'on' || from === 'off')) return upstream(client.lab, from);
  if (from === undefined || name === undefined) throw new UsageError('lab dns: give a container and a name');

  const response = await client.lab.resolve({ from, name, ...(type === undefined ? {} : { type }) });
  if (isTerminal) {
    const { explainQuery } = await import('./lab-dns');
    process.stdout.write(await explainQuery(client, { from, name, type: type?.toUpperCase() ?? 'A' }, response));
    return;
  }

  const { reply, trace, troubles, recordsOverUdp } = response;
  if (recordsOverUdp !== undefined) printError('the reply over UDP was truncated, so this one came over TCP');
  for (const hop of trace) process.stdout.write(`${escapeJson(JSON.stringify(hop))}\n`);
  process.stdout.write(`${replyText(reply)}\n`);
  explain(troubles);
}

async function trace(client: LabClient, [from, url, idle]: readonly string[]): Promise<void> {
  if (from === undefined || url === undefined) throw new UsageError('lab trace: give a container and a URL');
  if (!/^\d+$/.test(idle ?? '0')) throw new UsageError(`lab trace: '${idle}' isn't a number of seconds`);
  const whole = url.includes('://') ? url : `http://${url}`;
  if (!URL.canParse(whole)) throw new UsageError('lab trace: give a URL such as http://web/ or tcp://db:5432');
  const { protocol, host, hostname: name, port, pathname, search } = new URL(whole);
  const usual = { 'http:': '80', 'https:': '443' }[protocol];
  if (!port && !usual) throw new UsageError(`lab trace: give the port of ${name}`);
  const response = await client.http({
    url: `http://${name}:${port || usual}${pathname}${search}`,
    headers: { host },
    isProbe: !usual,
    ...(from !== 'outside' && { from: hostname(from) }),
    ...(protocol === 'https:' && { tls: { name } }),
    ...(idle && { kept: { idle: Number(idle) } }),
  });
  const { dns, address, hops, outcome, troubles } = response;
  const end = !usual && outcome === 'answer' ? 'connected' : outcomeText(response);
  process.stdout.write(
    `${[...(dns && address ? [`${name} is ${address}`] : []), ...hops, `Result: ${end}`].join('\n')}\n`,
  );
  explain(troubles);
}

function explain(troubles: readonly Trouble[] = []): void {
  for (const trouble of troubles) {
    const { cause, fix } = troubleText(trouble, t);
    process.stdout.write(`\n${isByDesign(trouble) ? 'Note' : 'Cause'}: ${cause}\nFix: ${fix}\n`);
  }
}

function replyText(reply: DnsReply): string {
  if (reply.silent) return 'no answer';
  const answers = reply.answers.map(({ name, ttl, type, data }) => `${name} ${ttl} ${type} ${data}`);
  return [reply.rcode, ...answers].join('\n');
}

async function upstream(client: LabClient, state: string): Promise<void> {
  if (state !== 'on' && state !== 'off') throw new UsageError('lab dns-upstream: on or off');
  const isIt = (fault: LabFaultRequest) => fault.kind === 'upstream dns down';
  const present = (await client.faults()).filter(isIt);
  if (state === 'on') for (const fault of present) await client.removeFault(fault.id);
  else if (present.length === 0) await client.addFault({ kind: 'upstream dns down' });
}
