import type { DnsRecord, DnsReply } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { publicResolvers, siteAddress, wildcardAddress } from '../../simulation/network/resolver/upstream';
import { noteUnchecked } from '../../simulation/runtime/unchecked';
import type { Process } from '../../simulation/unix';
import type { Outside } from '../../simulation/unix/outside';
import { hasHostname, isSimulated } from '../../terminal/shell/engines';
import type { ShellGuesses } from '../../terminal/shell/guesses';
import type { ShellMachine } from '../../terminal/shell/machine';
import { speaksHttp } from '../../terminal/shell/real-http';
import { waitFor } from '../../terminal/shell/wait-for';
import { machineAt, machineNamePattern } from './neighbours';
import { simulatedSiteAddress } from './pages';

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
  const short = machineNamePattern.exec(bare)?.[1] ?? (simulatedSiteAddress(bare) ? bare : bare.replace(/\..*/, ''));
  const machine = (await client.lab.nodes()).find(
    (node) => hasHostname(node, bare) || (ignoresDomains && hasHostname(node, short)),
  );
  // For `curl` and `wget`, a site that isn't simulated gets no address, so that they fail at once.
  const address =
    wildcardAddress(bare) ??
    machine?.Address ??
    simulatedSiteAddress(bare) ??
    (loads ? undefined : siteAddress(`${bare}.`));
  const { records } = await client.lab.upstream();
  const known = records.filter((record) => record.name.replace(/\.$/, '').toLowerCase() === bare);
  const answers = known
    .filter((record) => record.type === type || type === 'ANY')
    .map(({ ttl = 300, data }) => ({ name: `${bare}.`, ttl, type, data }));
  if (address !== undefined && type === 'A' && answers.length === 0)
    answers.push({ name: `${bare}.`, ttl: 300, type, data: address });
  return replyOf(name, type, answers, known.length > 0 || address !== undefined);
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

/** Returns the DNS part of a shell's network, which answers `dig` and the lookups of other programs. */
export function outsideDns(
  engine: (process: Process) => EngineClient,
  { ignoresDomains, meet }: ShellGuesses,
  { network: real }: ShellMachine,
): Pick<Outside, 'resolve' | 'server'> {
  const hinted = new WeakSet<Process['signals']>();
  /** The names that have already failed to resolve, so that the note about a missing site is printed only once. */
  const told = new Set<string>();
  return {
    server: (process) => namedServer(process) ?? usualServer,
    *resolve(process, name, type) {
      const client = engine(process);
      const server = namedServer(process);
      if (!(yield* waitFor(isSimulated(client)))) {
        if (!real || !speaksHttp(process))
          throw new Error('asks the resolvers of simulated swarms; this engine is a real one: use docker exec');
        const data = yield* waitFor(real().then((network) => network.resolveRealHost(name)));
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
        // A public resolver doesn't know the swarm's machines, so only names with a domain get an answer.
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
      if (
        reply.rcode === 'NXDOMAIN' &&
        meet &&
        machineNamePattern.test(name) &&
        !(yield* waitFor(containerFor(client, name)))
      ) {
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
  };
}
