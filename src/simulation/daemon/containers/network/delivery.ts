// Applies network failures to the requests and pings of all clients, after their route has been found.
import type { ConnectionFailure, Trouble } from '../../../../api';
import { stripPrefixLength } from '../../../network/address';
import type { BackendAffinity, Route, Tunnel } from '../../../network/libnetwork';
import { unknownBackend } from '../../../network/libnetwork';
import { noteTroubles } from '../../../network/troubles';
import type { Micros } from '../../../runtime';
import type { HttpOutcome, HttpRequest } from '../../../unix';
import { byteLength } from '../../../unix/files/file-facts';
import { tlsHello } from '../../../unix/programs/http/http';
import { arpTimeout } from '../../../unix/programs/network/connection';
import type { Container } from '../container';
import type { ContainerContext } from '../context';

/** The sizes in bytes of the IP and TCP headers, and of the IP and ICMP headers. */
const [tcpHeaders, pingHeaders] = [52, 28];

export const backendAffinityOf = ({ kept, isSequel }: HttpRequest): BackendAffinity | undefined =>
  kept?.backend ?? (isSequel || (kept !== undefined && kept.idle > 0 && unknownBackend));

/** Returns the idle seconds after which a container's kernel sends a TCP keepalive probe. */
export function keepAliveOf(container: Container | undefined): number {
  return Number(Object(container?.hostConfig.Sysctls)['net.ipv4.tcp_keepalive_time'] ?? 7_200);
}

const sizeOf = ({ headers, body, raw }: Pick<HttpRequest, 'headers' | 'body' | 'raw'>): number =>
  tcpHeaders + byteLength(raw ?? Object.entries(headers).join('\r\n') + body);

/**
 * Carries a request along its route, and the response back. `keepAlive` returns the idle seconds after which either
 * side sends a probe.
 */
export function deliver(
  route: Route | undefined,
  { kept, ...request }: HttpRequest,
  keepAlive: () => number,
  answer: (request: HttpRequest) => HttpOutcome,
): HttpOutcome {
  if (!route) return answer(request);
  const { tunnel, service, containerAddress: backend, idleLimit = () => Number.POSITIVE_INFINITY } = route;
  const fail = (
    trouble: Trouble,
    why: string,
    broken?: ConnectionFailure,
    hops = route.hops.slice(0, -1),
  ): HttpOutcome => {
    noteTroubles(() => trouble);
    return { kind: broken === 'reset' ? 'refused' : 'unreachable', broken, hops: [...hops, why] };
  };
  const expiry = () =>
    service !== undefined &&
    keepAlive() >= idleLimit() &&
    ({ kind: 'idle-timeout', service, seconds: idleLimit() } as const);
  const forgotten = kept && kept.idle >= idleLimit() && expiry();
  if (forgotten)
    return fail(
      { ...forgotten, isDropped: true },
      'connection reset: IPVS has dropped the idle connection',
      'reset',
      route.hops.slice(0, 1),
    );
  if (kept?.isBound && kept.backend !== backend)
    return { kind: 'refused', broken: 'reset', hops: [route.hops[0]!, 'connection reset: its task has ended'] };
  const garbled = tunnel?.badChecksum;
  if (garbled) return fail(garbled, 'no answer: the packets have wrong checksums');
  const unsent = tunnel?.drops('there', () => sizeOf(request) + request.path.length);
  if (unsent) return fail(unsent, 'no answer: large packets of the request get lost', 'stalled');
  const outcome = answer(request);
  if (outcome.kind !== 'answer') return outcome;
  // Estimate the response's size: TLS certificates fill a whole packet, and a port check or HEAD request needs only a
  // small one.
  const hasCertificates = request.tls !== undefined || request.method === tlsHello;
  const isBrief = request.isProbe || request.method === 'HEAD';
  const lost = tunnel?.drops('back', () =>
    hasCertificates ? Number.POSITIVE_INFINITY : isBrief ? tcpHeaders : sizeOf(outcome),
  );
  if (lost) return fail(lost, 'no answer: large packets of the answer get lost', 'stalled', [...outcome.hops]);
  // Don't report the load balancer's idle timeout for web servers, which close idle connections long before IPVS does.
  if (outcome.raw !== undefined || request.isSurvey) noteTroubles(expiry);
  return service === undefined ? outcome : { ...outcome, backend, hasOthers: route.hasOthers };
}

export const noAnswerOutcome = (host: string, after?: Micros): HttpOutcome => ({
  kind: 'unreachable',
  cause: 'absent',
  ...(after && { after }),
  hops: [`no answer: ${host}`],
});

/**
 * Returns the outcome of connecting to an unused address on a container's network. The attempt hangs longer if the
 * container has used the address before.
 */
export function unusedAddressOutcome(
  { sandbox }: Container,
  host: string,
  { wire, hostname, sim }: ContainerContext,
): HttpOutcome {
  const hasService = () =>
    [...(wire.swarm(hostname, 'a manager')?.all('service') ?? [])].some(({ Endpoint }) =>
      Endpoint?.VirtualIPs?.some(({ Addr = '' }) => stripPrefixLength(Addr) === host),
    );
  const hang = sandbox!.arp.miss(host, sim.now, hasService);
  return noAnswerOutcome(host, hang > arpTimeout ? hang : undefined);
}

/** Returns true if a ping with `size` bytes of data, or its reply, is too large for the path. */
export const dropsPing = (tunnel: Tunnel | undefined, size = 0): boolean =>
  (['there', 'back'] as const).some((way) => tunnel?.drops(way, () => size + pingHeaders));
