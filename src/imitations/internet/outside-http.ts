import type { LabDelayingContainer, LabHttpResponse, LabNode } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { serverPorts } from '../../formats/machine-servers';
import type { Micros } from '../../simulation/runtime';
import { millisecond } from '../../simulation/runtime';
import { noteUnchecked } from '../../simulation/runtime/unchecked';
import type { HttpOutcome, HttpRequest, Process } from '../../simulation/unix';
import { derive } from '../../simulation/unix/derive';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Outside } from '../../simulation/unix/outside';
import type { Holder } from '../../simulation/unix/programs/http/http';
import type { Run } from '../../simulation/unix/run-command';
import { engineHttpOutcome } from '../../terminal/shell/ask-engine';
import { hasAddress, hasHostname, isOn, isSimulated } from '../../terminal/shell/engines';
import type { ShellGuesses } from '../../terminal/shell/guesses';
import type { MachineTools, ShellMachine } from '../../terminal/shell/machine';
import { realHttp } from '../../terminal/shell/real-http';
import { tunnelEndOf } from '../../terminal/shell/tunnels';
import { waitFor } from '../../terminal/shell/wait-for';
import { isInternetAddress, isLinkCut, isOwnAddress } from './neighbours';
import type { Page } from './pages';
import { pageAt } from './pages';
import { parseRawGitHubUrl } from './repositories';

/** Adds `runs` to a container that is delaying a request. It checks that the container is still running. */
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
  const file = parseRawGitHubUrl(url);
  const here = file && tools.cloneOf(file.place, process);
  const body = here && process.fs.read(normalizePath(file.path, here));
  return body === undefined ? undefined : { url, body };
}

/**
 * Answers the download of a config file with the local file that the command would save to, if that file already
 * exists.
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

/** The time for which `ab` reuses a request's route. It takes this long to notice that a machine is cut off. */
const wayLasts = 20 * millisecond;

/** Returns the HTTP part of a shell's network, which routes requests and registers the servers that commands open. */
export function outsideHttp(
  engine: (process: Process) => EngineClient,
  guesses: ShellGuesses,
  { clock, sync, network: real, tools }: ShellMachine,
): Pick<Outside, 'http' | 'listen'> {
  /** The servers that this shell's commands have opened, each on the machine where its command runs. */
  const servers = new Set<{ hostname: string; port: number; answer: Parameters<Outside['listen']>[2] }>();
  const standsIn = async (process: Process, address: string, port?: number) =>
    guesses.hostFor?.(process, address, port);
  /** Finds a request's route. Returns the outcome instead if the request can't reach a machine of the swarm. */
  function* wayOf(process: Process, address: string, port: number, request: HttpRequest): Run<Way | HttpOutcome> {
    const client = engine(process);
    if (!(yield* waitFor(isSimulated(client)))) return yield* realHttp(process, real, address, port, request);
    const machines = yield* waitFor(client.lab.nodes());
    const own = machines.find((node) => hasHostname(node, process.hostname));
    if (isInternetAddress(address)) return fromInternet(process, request, own?.Address ?? address, tools);
    if (sync) yield* waitFor(sync());
    // Find the machine at this address. Any node answers on the ports that the swarm publishes.
    const target = machines.find((node) => hasAddress(node, address));
    if (target && !isOn(target)) return { kind: 'unreachable', hops: [], cause: 'absent' };
    if (target && (yield* waitFor(isLinkCut(client, process, target)))) return { kind: 'unreachable', hops: [] };
    const stop = own && target && !request.isUdp && (yield* tools.stopOf(process, own, target, port, machines));
    if (stop) return { kind: stop === 'DROP' ? 'unreachable' : 'refused', hops: [] };
    const isAbsent = !isOwnAddress(address) && !target;
    const holder = isAbsent ? yield* waitFor(standsIn(process, address, port)) : undefined;
    // `localhost` means the machine of the terminal's own engine.
    const host = isOwnAddress(address) ? 'localhost' : (holder ?? address);
    return { host, machines, own, target, hasServer: serverPorts(process.fs).length > 0 };
  }
  /**
   * Caches the route of each `ab` process's last request, since finding a route takes as long as a server's response.
   */
  const lastWays = new WeakMap<Process, { readonly until: Micros; readonly way: Way }>();
  return {
    *http(process, asked, askedPort, request) {
      const [address, port] = tunnelEndOf(process, asked, askedPort);
      const client = engine(process);
      const last = lastWays.get(process);
      const way = last && process.sim.now < last.until ? last.way : yield* wayOf(process, address, port, request);
      if ('kind' in way) return way;
      if (process.argv[0] === 'ab' && way !== last?.way)
        lastWays.set(process, { until: process.sim.now + wayLasts, way });
      const { host, machines, own, target } = way;
      const { method, headers, body, path, raw, protocol, isProbe, isSequel, isPlain, tls, kept, isOverIPv6 } = request;
      const url = `http://${host}:${port}${path}`;
      // Name the sending machine if the address isn't a machine's: it may be a container's, which only the container's
      // own machine can reach.
      const from = own?.power === 'off' || machines.some((node) => hasAddress(node, host)) ? undefined : own?.Hostname;
      const engineOf = (hostname: string) => engine(derive(process, { hostname, env: new Map() }));
      /** The hostname of the machine whose Docker engine listens on the requested port, if any. */
      let ofEngine: string | undefined;
      const ask = async (): Promise<HttpOutcome> => {
        const isAsked = (name: string) =>
          target ? hasHostname(target, name) : isOwnAddress(address) && name === process.hostname;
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
          ...(target && own && host !== 'localhost' && !isOwnAddress(asked) && { client: own.Address }),
        });
        ofEngine = answer.engine;
        return outcomeOf(answer, engineOf);
      };
      // A port probe must report the current state, so it skips the retries that the tutorial guesses add.
      const outcome =
        isProbe || !guesses.answer ? yield* waitFor(ask()) : yield* guesses.answer(process, ask, request.maxTime);
      if (ofEngine !== undefined && !isProbe)
        return yield* engineHttpOutcome(engineOf(ofEngine), request, clock, process.stdout);
      // Sync the files, because a web server on this machine may have written to its log.
      if (sync && way.hasServer) yield* waitFor(sync());
      return outcome;
    },
    listen({ hostname }, port, answer) {
      const server = { hostname, port, answer };
      servers.add(server);
      return () => servers.delete(server);
    },
  };
}
