import type { DnsRecord, DnsReply, LabDelayingContainer, LabHttpResponse, LabNode } from '../../api';
import { isBetween } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { DiskReader, randomName } from '../../client/user-files/disk-watch';
import { serverPorts, storagePorts } from '../../formats/machine-servers';
import { hostOf } from '../../simulation/network/address';
import { publicResolvers, siteAddress, wildcardAddress } from '../../simulation/network/resolver/upstream';
import type { Micros } from '../../simulation/runtime';
import { millisecond } from '../../simulation/runtime';
import { noteUnchecked } from '../../simulation/runtime/unchecked';
import type { HttpOutcome, HttpRequest, Process } from '../../simulation/unix';
import { derive } from '../../simulation/unix/derive';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Neighbour, Outside } from '../../simulation/unix/outside';
import type { Holder } from '../../simulation/unix/programs/http/http';
import { httpRequest, tlsHello } from '../../simulation/unix/programs/http/http';
import type { Run } from '../../simulation/unix/run-command';
import { hasAddress, isCalled, isOn, isSimulated } from '../shell/engines';
import type { ShellGuesses } from '../shell/guesses';
import type { MachineTools, ShellMachine } from '../shell/machine';
import { endOf } from '../shell/tunnels';
import { waitFor } from '../shell/wait-for';
import { enginePlaces } from '../tools/engine-start';
import { checked } from '../tools/openssl/trust';
import { fromEngine } from './ask-engine';
import { bridgesOf } from './bridges';
import { kernelOf } from './kernel';
import { listenersOf } from './listeners';
import type { Page } from './pages';
import { addressOf, pageAt } from './pages';
import { realHttp, speaksHttp } from './real-http';
import { fileAt } from './repositories';

/** The DNS server address that is shown for queries that name no server. */
const usualServer = '127.0.0.53';

/** Returns the DNS server named on a command line, such as `util` in `dig @util web` or `nslookup web util`. */
function namedServer({ argv }: Process): string | undefined {
  const given = argv.find((word) => word.startsWith('@'))?.slice(1);
  if (given || !['host', 'nslookup'].includes(argv[0] ?? '')) return given;
  return argv.slice(1).filter((word) => !word.startsWith('-'))[1];
}

function replyOf(name: string, type: string, answers: readonly DnsRecord[], known: boolean): DnsReply {
  const question = { name: name.endsWith('.') ? name : `${name}.`, type };
  return {
    id: 1 + ((name.length * 7_919 + type.length) % 65_535),
    silent: false,
    rcode: known ? 'NOERROR' : 'NXDOMAIN',
    flags: { qr: true, aa: false, tc: false, rd: true, ra: true },
    question,
    answers,
    authority: [],
    size: 17 + question.name.length + answers.length * 16,
    server: usualServer,
  };
}

/**
 * Finds the container whose resolver answers for a DNS server name: the named container, or a service's first running
 * task.
 */
async function containerFor(client: EngineClient, server: string): Promise<string | undefined> {
  const open = (await client.lab.resolvers()).find(({ address }) => address.startsWith(`${server}:`));
  if (open?.answering) return open.answering.id;
  const containers = await client.lab.containers();
  const fits = containers.find(
    ({ id, name, state }) => state === 'running' && (id.startsWith(server) || name === server),
  );
  return fits?.id ?? containers.find(({ name, state }) => state === 'running' && name.startsWith(`${server}.`))?.id;
}

/** Answers a query as the machine's own resolver does, which knows the simulated machines and external names. */
async function ownReply(
  client: EngineClient,
  name: string,
  type: string,
  loads: boolean,
  ignoresDomains = false,
): Promise<DnsReply> {
  const bare = name.replace(/\.$/, '').toLowerCase();
  const short = ofMachine.exec(bare)?.[1] ?? (addressOf(bare) ? bare : bare.replace(/\..*/, ''));
  const machine = (await client.lab.nodes()).find(
    (node) => isCalled(node, bare) || (ignoresDomains && isCalled(node, short)),
  );
  // For `curl` and `wget`, a site that isn't simulated gets no address, so that they fail at once.
  const address =
    wildcardAddress(bare) ?? machine?.Address ?? addressOf(bare) ?? (loads ? undefined : siteAddress(`${bare}.`));
  const { records } = await client.lab.upstream();
  const known = records.filter((record) => record.name.replace(/\.$/, '').toLowerCase() === bare);
  const answers = known
    .filter((record) => record.type === type || type === 'ANY')
    .map(({ ttl = 300, data }) => ({ name: `${bare}.`, ttl, type, data }));
  if (address !== undefined && type === 'A' && answers.length === 0)
    answers.push({ name: `${bare}.`, ttl: 300, type, data: address });
  return replyOf(name, type, answers, known.length > 0 || address !== undefined);
}

/** Returns true if an address belongs to one of the machine's bridges or to a container on one. */
async function isNear(client: EngineClient, address: string): Promise<boolean> {
  return (await bridgesOf(client).catch(() => [])).some(
    ({ address: own, endpoints }) => hostOf(own) === address || endpoints.some((one) => one.address === address),
  );
}

/**
 * Returns a hint that a service's name resolves only inside its networks, or '' if the name isn't a service (TALK-5).
 */
async function hintFor(client: EngineClient, name: string): Promise<string> {
  const bare = name.replace(/^tasks\./, '').replace(/\.$/, '');
  const services = await client.services.list().catch(() => []);
  if (!services.some(({ Spec }) => Spec.Name === bare)) return '';
  return (
    `(${bare} is a service: its name is known to containers on its networks alone. Ask from one of them:\n` +
    ` docker exec -it CONTAINER drill ${bare}, or here: drill @CONTAINER ${bare})\n`
  );
}

/** Adds a check of whether the container that is delaying a request still runs. */
const watched = (holder: LabDelayingContainer, engine: EngineClient): Holder => ({
  ...holder,
  runs: () =>
    waitFor(
      engine.containers.inspect(holder.container).then(
        ({ State }) => State.Running && State.Pid === holder.pid,
        () => false,
      ),
    ),
});

function outcomeOf(answer: LabHttpResponse, engineOf: (hostname: string) => EngineClient): HttpOutcome {
  const held = answer.held && watched(answer.held, engineOf(answer.held.node));
  const {
    outcome,
    status = 200,
    headers = {},
    spellings,
    body = '',
    hops,
    secure = false,
    tls,
    raw,
    took = 0,
  } = answer;
  if (outcome === 'answer')
    return {
      kind: 'answer',
      status,
      headers,
      spellings,
      body,
      hops,
      secure,
      tls,
      took,
      held,
      backend: answer.backend,
      isOutdated: status >= 500 && answer.troubles?.some(({ kind }) => kind === 'outdated-task-list'),
      ...(raw !== undefined && { raw }),
    };
  return {
    kind: outcome === 'refused' ? 'refused' : 'unreachable',
    hops,
    cause: answer.cause,
    broken: answer.broken,
    isProxied: answer.isProxied,
  };
}

/** Serves a raw GitHub URL from the local clone of that repository, if the script runs inside one. */
function publishedFile(process: Process, url: string, tools: MachineTools): Page | undefined {
  const file = fileAt(url);
  const here = file && tools.cloneOf(file.place, process);
  const body = here && process.fs.read(normalizePath(file.path, here));
  return body === undefined ? undefined : { url, body };
}

/**
 * Serves a config file's URL from the local file that the command would save to, if the user has already downloaded it.
 */
function downloadedFile(process: Process, url: string): Page | undefined {
  const output = process.argv[0] === 'wget' ? /^-[a-z]*O$/ : /^(?:-[a-zA-Z]*o|--output)$/;
  const target = process.argv.find((_, at, argv) => output.test(argv[at - 1] ?? ''));
  const name = target && target !== '-' ? target : url.replace(/[?#].*/, '').replace(/.*\//, '');
  const body = /\.(?:cfg|conf|json|toml|ya?ml)$/.test(name) && process.fs.read(normalizePath(name, process.cwd));
  if (!body) return undefined;
  process.stderr(`# ${url} isn't in the simulated internet: your file ${name} stands for it\n`);
  return { url, body };
}

function fromInternet(process: Process, request: HttpRequest, client: string, tools: MachineTools): HttpOutcome {
  const { host = '' } = request.headers;
  const url = host + request.path;
  const page = pageAt(host, request.path, client) ?? publishedFile(process, url, tools) ?? downloadedFile(process, url);
  noteUnchecked(process.sim, 'download', url.replace(/[?#].*/, ''));
  if (!page)
    process.stderr(
      `# ${url} isn't in the simulated internet: download it in a terminal of your own, and remove this command\n`,
    );
  const type = page?.type ?? 'text/plain; charset=utf-8';
  const body = page?.body ?? 'This page is not in the simulated internet.\n';
  return { kind: 'answer', status: page ? 200 : 404, headers: { 'content-type': type }, body, hops: [] };
}

/** Returns true for a loopback address, and for 0.0.0.0, which also connects to the local machine. */
const isHere = (address: string): boolean => address.startsWith('127.') || address === '0.0.0.0';

const isInternet = (address: string): boolean => address.startsWith('203.0.113.');

/** Matches Git hosting sites, which scripts connect to with SSH but which aren't machines of the swarm. */
const site = /(?:^|\.)(?:github|gitlab|bitbucket)\.(?:com|org)$/i;

/** Matches the names that scripts typically give swarm machines, such as `worker1` and `swarm-node-02.example.com`. */
const ofMachine =
  /^((?:[a-z]+[-_])*(?:(?:node|worker|manager|master|m|w|mgr|wrk|vm|machine|host)[-_]?\d{1,3}|(?:manager|master|worker)$))(?:\.[a-z][\w-]*)*$/i;

/** Finds the simulated machine with a given name or address. */
async function machineAt(
  { lab }: EngineClient,
  host: string,
  here: string,
  ignoresDomains = false,
): Promise<Neighbour | undefined> {
  const isOwn = /^(?:localhost|127\.0\.0\.1|::1)$/.test(host);
  const nodes = await lab.nodes();
  const named = nodes.find((node) =>
    isOwn
      ? isCalled(node, here)
      : hasAddress(node, host) || isCalled(node, host) || (ignoresDomains && isCalled(node, host.replace(/\..*/, ''))),
  );
  // As with a DNS search domain, a short name also matches a fully qualified one.
  const found = named ?? nodes.find(({ Hostname, renamed = Hostname }) => renamed.startsWith(`${host}.`));
  if (!found) return undefined;
  const { Hostname: name, renamed: hostname = name, Address: address, notes } = found;
  return { name, hostname, address, isOn: isOn(found), ...(notes && { notes }) };
}

/** Returns true if the link between a process's machine and another machine is cut. */
async function isCut({ lab }: EngineClient, { hostname }: Process, { Hostname }: LabNode): Promise<boolean> {
  return (await lab.faults()).some((one) => one.kind === 'cut' && !one.plane && isBetween(one, hostname, Hostname));
}

/**
 * The route of a request from the machine `own` to `host`. `target` is the machine at that address, if there is one.
 */
interface Way {
  readonly host: string;
  readonly machines: readonly LabNode[];
  readonly own: LabNode | undefined;
  readonly target: LabNode | undefined;
  /** True if nginx or HAProxy runs on the machine that sends the request. */
  readonly hasServer: boolean;
}

/** The time for which `ab` reuses a route, and so the delay before it notices that a machine is cut off. */
const wayLasts = 20 * millisecond;

/**
 * Returns the network that `curl`, `dig` and similar tools on a machine use: a simulated cluster with its small
 * internet, or the real network. `sync` first copies changes in shared folders into the simulation, for the servers
 * that serve them.
 */
export function outside(
  folder: string,
  engine: (process: Process) => EngineClient,
  guesses: ShellGuesses,
  { clock, sync, network: real, tools }: ShellMachine,
): Outside {
  const { ignoresDomains, meet } = guesses;
  const shell = randomName();
  const readers = new Map<string, DiskReader>();
  const hinted = new WeakSet<Process['signals']>();
  /** The names that have already failed to resolve. */
  const told = new Set<string>();
  /** The servers that this shell's commands have opened, each on the machine where its command runs. */
  const servers = new Set<{ hostname: string; port: number; answer: Parameters<Outside['listen']>[2] }>();
  const standsIn = async (process: Process, address: string, port?: number) =>
    guesses.hostFor?.(process, address, port);
  /** Finds a request's route. Returns the outcome instead if the request can't reach a machine of the swarm. */
  function* wayOf(process: Process, address: string, port: number, request: HttpRequest): Run<Way | HttpOutcome> {
    const client = engine(process);
    if (!(yield* waitFor(isSimulated(client)))) return yield* realHttp(process, real, address, port, request);
    const machines = yield* waitFor(client.lab.nodes());
    const own = machines.find((node) => isCalled(node, process.hostname));
    if (isInternet(address)) return fromInternet(process, request, own?.Address ?? address, tools);
    if (sync) yield* waitFor(sync());
    // Any node answers on the ports that the swarm publishes.
    const target = machines.find((node) => hasAddress(node, address));
    if (target && !isOn(target)) return { kind: 'unreachable', hops: [], cause: 'absent' };
    if (target && (yield* waitFor(isCut(client, process, target)))) return { kind: 'unreachable', hops: [] };
    const stop = own && target && !request.isUdp && (yield* tools.stopOf(process, own, target, port, machines));
    if (stop) return { kind: stop === 'DROP' ? 'unreachable' : 'refused', hops: [] };
    const isAbsent = !isHere(address) && !target;
    const holder = isAbsent ? yield* waitFor(standsIn(process, address, port)) : undefined;
    // `localhost` means the machine of the terminal's own engine.
    const host = isHere(address) ? 'localhost' : (holder ?? address);
    return { host, machines, own, target, hasServer: serverPorts(process.fs).length > 0 };
  }
  /**
   * Caches the route of each `ab` process's last request, since finding a route takes as long as a server's response.
   */
  const lastWays = new WeakMap<Process, { readonly until: Micros; readonly way: Way }>();
  return {
    folder,
    server: (process) => namedServer(process) ?? usualServer,
    *resolve(process, name, type) {
      const client = engine(process);
      const server = namedServer(process);
      if (!(yield* waitFor(isSimulated(client)))) {
        if (!real || !speaksHttp(process))
          throw new Error('asks the resolvers of simulated swarms; this engine is a real one: use docker exec');
        const data = yield* waitFor(real().then((network) => network.addressOf(name)));
        const answers = data === undefined ? [] : [{ name, ttl: 0, type, data }];
        return { reply: replyOf(name, type, answers, data !== undefined), forwarded: true, took: 0 };
      }
      // These names resolve to the client's own address, as in `dig +short myip.opendns.com @resolver1.opendns.com`.
      if (/^(?:myip\.opendns\.com|o-o\.myaddr\.l\.google\.com|whoami\.cloudflare)\.?$/i.test(name)) {
        const own = yield* waitFor(machineAt(client, process.hostname, process.hostname));
        const data = type === 'TXT' ? `"${own?.address}"` : (own?.address ?? '');
        return { reply: replyOf(name, type, [{ name, ttl: 60, type, data }], true), forwarded: true, took: 0 };
      }
      if (server !== undefined && publicResolvers.test(server)) {
        // Public resolvers don't know the machines of the swarm.
        const reply = yield* waitFor(ownReply(client, name, type, false, ignoresDomains));
        const isKnown = reply.rcode === 'NOERROR' && /\.[^.]/.test(name);
        return { reply: { ...(isKnown ? reply : replyOf(name, type, [], false)), server }, forwarded: true, took: 0 };
      }
      if (server !== undefined) {
        const from = yield* waitFor(containerFor(client, server));
        if (from === undefined)
          throw new Error(`couldn't get address for '${server}': no container or service of that name`);
        const { reply } = yield* waitFor(client.lab.dns({ from, name, type }));
        return { reply, forwarded: false, took: 0 };
      }
      const ask = () => ownReply(client, name, type, ['curl', 'wget'].includes(process.argv[0] ?? ''), ignoresDomains);
      let reply = yield* waitFor(ask());
      if (reply.rcode === 'NXDOMAIN' && meet && ofMachine.test(name) && !(yield* waitFor(containerFor(client, name)))) {
        yield* waitFor(meet(name, /^(?:ab|curl|wget)$/.test(process.argv[0] ?? '')));
        reply = yield* waitFor(ask());
      }
      if (reply.rcode === 'NXDOMAIN' && !hinted.has(process.signals)) {
        hinted.add(process.signals);
        const isSite = siteAddress(`${name.toLowerCase()}.`) !== undefined && !told.has(name);
        told.add(name);
        if (isSite) noteUnchecked(process.sim, 'download', name);
        const hint = isSite
          ? `# ${name} isn't in the simulated internet, and the real one isn't asked\n`
          : yield* waitFor(hintFor(client, name));
        if (hint !== '') process.stderr(hint);
      }
      return { reply, forwarded: true, took: 0 };
    },
    *echo(process, address) {
      const client = engine(process);
      if (!(yield* waitFor(isSimulated(client))))
        throw new Error('reaches the machines of simulated swarms; this engine is a real one: use docker exec');
      if (isHere(address)) return 64;
      const machine = (yield* waitFor(client.lab.nodes())).find((node) => hasAddress(node, address));
      if (machine) return isOn(machine) && !(yield* waitFor(isCut(client, process, machine))) ? 64 : 'silence';
      if (yield* waitFor(isNear(client, address))) return 64;
      if (yield* waitFor(standsIn(process, address))) return 64;
      const { mode } = yield* waitFor(client.lab.upstream());
      return mode === 'on' && !/^(10|172|192\.168)\./.test(address) ? 55 : 'silence';
    },
    *http(process, asked, askedPort, request) {
      const [address, port] = endOf(process, asked, askedPort);
      const client = engine(process);
      const last = lastWays.get(process);
      const way = last && process.sim.now < last.until ? last.way : yield* wayOf(process, address, port, request);
      if ('kind' in way) return way;
      if (process.argv[0] === 'ab' && way !== last?.way)
        lastWays.set(process, { until: process.sim.now + wayLasts, way });
      const { host, machines, own, target } = way;
      const { method, headers, body, path, raw, protocol, isProbe, isSequel, isPlain, tls, kept, isOverIPv6 } = request;
      const url = `http://${host}:${port}${path}`;
      // An address that isn't a machine's may be a container's, which only that container's own machine can reach.
      const from = own?.power === 'off' || machines.some((node) => hasAddress(node, host)) ? undefined : own?.Hostname;
      const engineOf = (hostname: string) => engine(derive(process, { hostname, env: new Map() }));
      /** The hostname of the machine whose Docker engine listens on the requested port, if any. */
      let ofEngine: string | undefined;
      const ask = async (): Promise<HttpOutcome> => {
        const isAsked = (name: string) =>
          target ? isCalled(target, name) : isHere(address) && name === process.hostname;
        const server = [...servers].findLast((one) => one.port === port && isAsked(one.hostname));
        if (server) return { kind: 'answer', hops: [], ...server.answer(request) };
        const answer = await client.lab.http({
          url,
          method,
          headers,
          body,
          ...(from && { from }),
          ...(raw !== undefined && { raw }),
          ...(protocol && { protocol }),
          ...(isProbe && { isProbe }),
          ...(isSequel && { isSequel }),
          ...(kept && { kept }),
          ...(isOverIPv6 && { isOverIPv6 }),
          ...(isPlain && { isPlain }),
          ...(tls && { tls }),
          // A request through an SSH tunnel originates on the machine at the tunnel's far end.
          ...(target && own && host !== 'localhost' && !isHere(asked) && { client: own.Address }),
        });
        ofEngine = answer.engine;
        return outcomeOf(answer, engineOf);
      };
      // A port probe reports the current state, so it bypasses the shell's guesses.
      const outcome =
        isProbe || !guesses.answer ? yield* waitFor(ask()) : yield* guesses.answer(process, ask, request.maxTime);
      if (ofEngine !== undefined && !isProbe)
        return yield* fromEngine(engineOf(ofEngine), request, clock, process.stdout);
      // A web server on this machine may have written to its log file.
      if (sync && way.hasServer) yield* waitFor(sync());
      return outcome;
    },
    *handshake(process, address, { host, port }, authorities) {
      if (isInternet(address) || !(yield* waitFor(isSimulated(engine(process))))) return undefined;
      const hello = httpRequest('/', { method: tlsHello, headers: { host } });
      const outcome = yield* this.http(process, address, port, hello);
      return outcome.kind === 'answer' ? checked(process, outcome.body, host, authorities) : undefined;
    },
    listen({ hostname }, port, answer) {
      const server = { hostname, port, answer };
      servers.add(server);
      return () => servers.delete(server);
    },
    *socket(process, socket, request) {
      if (!/\/docker\.sock$/.test(socket)) return { kind: 'refused', hops: [] };
      return yield* fromEngine(engine(process), request, clock, process.stdout);
    },
    *machine(process, host, isAsking) {
      const client = engine(process);
      const at = (name: string) => waitFor(machineAt(client, name, process.hostname, ignoresDomains));
      const manager = guesses.managerAt?.(host);
      const known = (yield* at(host)) ?? (manager === undefined ? undefined : yield* at(manager));
      // With an unset variable, `ssh $MANAGER docker ps` names a host `docker`. Don't create a machine for a program's
      // name.
      if (
        known ||
        isAsking ||
        !meet ||
        process.hasTool(host) ||
        // `vm_201` is a machine's name, but `YOUR_IP` is a placeholder.
        !(/^[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?$/i.test(host) || /^[a-z][a-z_\d-]*\d$/.test(host)) ||
        site.test(host)
      )
        return known;
      return yield* at((yield* waitFor(meet(host))) ?? host);
    },
    *bridges(process) {
      const client = engine(process);
      return (yield* waitFor(isSimulated(client)))
        ? yield* waitFor(bridgesOf(client, yield* waitFor(client.lab.interfaces())))
        : [];
    },
    *kernel(process) {
      const client = engine(process);
      if (!(yield* waitFor(isSimulated(client))))
        throw new Error('shows the machines of simulated swarms; this engine is a real one');
      return yield* waitFor(kernelOf(client));
    },
    *store(process, machine, written) {
      const client = engine(process);
      if (Object.keys(written).length > 0 && (yield* waitFor(isSimulated(client))))
        yield* waitFor(client.lab.storeFiles(machine, written, shell));
      // The shell's own machine may share a folder with the machine that was written to.
      if (sync) yield* waitFor(sync());
    },
    *written(process, machine, isFirst) {
      if (sync) yield* waitFor(sync());
      const reader = (!isFirst && readers.get(machine)) || new DiskReader();
      readers.set(machine, reader);
      return yield* waitFor(reader.read(engine(process).lab, machine, shell));
    },
    *listeners(process) {
      const client = engine(process);
      if (!(yield* waitFor(isSimulated(client))))
        throw new Error('shows the machines of simulated swarms; this engine is a real one');
      const own = [...serverPorts(process.fs), ...storagePorts(process.fs)].map(
        ({ name, port }) => ({ protocol: 'tcp', address: '0.0.0.0', port, by: { pid: 905, name } }) as const,
      );
      return [...(yield* waitFor(listenersOf(client, enginePlaces(process)))), ...own];
    },
  };
}
