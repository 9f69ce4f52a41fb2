import type * as realNetwork from '../../client/node/real-network';
import type { HttpOutcome, HttpRequest, Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Run } from '../../simulation/unix/run-command';
import { waitFor } from './wait-for';

/** Loads the module that gives the shell access to the real network. */
export type RealNetwork = () => Promise<typeof realNetwork>;

/**
 * Returns true for `curl` and `wget`. The simulation also models other clients, such as `/dev/tcp`, with HTTP requests,
 * but they don't really speak HTTP.
 */
export const speaksHttp = ({ argv }: Process): boolean => /^(?:.*\/)?(?:curl|wget)$/.test(argv[0] ?? '');

/** Sends an HTTP request to a real server. The request is aborted when its program ends. */
export function* realHttp(
  process: Process,
  network: RealNetwork | undefined,
  address: string,
  port: number,
  request: HttpRequest,
): Run<HttpOutcome> {
  if (!network || !speaksHttp(process)) {
    process.stderr(`# ${address}:${port} wasn't asked: beside a real engine, only curl and wget connect\n`);
    return { kind: 'refused', hops: [] };
  }
  const file = request.terms?.authorities;
  const authorities = file === undefined ? undefined : (process.fs.read(normalizePath(file, process.cwd)) ?? '');
  const over = new AbortController();
  try {
    const { sendRealRequest } = yield* waitFor(network());
    return yield* waitFor(sendRealRequest(address, port, request, { signal: over.signal, authorities }));
  } finally {
    over.abort();
  }
}
