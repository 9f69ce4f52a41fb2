import { derive } from '../../derive';
import { readOptions } from '../../options';
import type { HttpAnswer, Program } from '../../process';
import { serveUntilSignal } from '../../process';
import { hostAddresses } from '../dns/dns-client';
import { netcatListen } from './listen';
import { nc } from './nc';

const closed: HttpAnswer = { status: 200, headers: {}, body: '', raw: '' };

/**
 * Returns a program that forwards requests from a port to another host. It resolves the host's name for each request.
 */
const forward = (port: number, host: string, target: number): Program =>
  function* (process) {
    let isBusy = false;
    const stop = process.listen?.(port, (request) => {
      const [address] = hostAddresses(process, host);
      // Refuse a request that loops back to this port, which would otherwise be forwarded forever.
      if (address === undefined || isBusy) return closed;
      isBusy = true;
      const outcome = process.http(address, target, { ...request, isConfigured: true });
      isBusy = false;
      return outcome.kind === 'answer' ? outcome : closed;
    });
    return yield* serveUntilSignal(stop);
  };

/**
 * Returns a program for a `socat` command that connects TCP to TCP, to a command or to stdin. Returns undefined for
 * other address types and for TLS ports.
 */
export function socatLine([name = '', ...words]: readonly string[]): Program | undefined {
  if (name !== 'socat' && !name.endsWith('/socat')) return undefined;
  const [from = '', to = ''] = words.slice(-2);
  const [, port, more = ''] = /^tcp4?-l(?:isten)?:(\d+)(,.*)?$/i.exec(from) ?? [];
  const [, host, target = ''] = /^tcp4?(?:-connect)?:([^:,]+):(\d+)/i.exec(to) ?? [];
  const [, , command] = /^(?:system|exec):(["']?)([^,]*)\1(?:,.*)?$/is.exec(to) ?? [];
  if (target.endsWith('443')) return undefined;
  if (port && host) return forward(Number(port), host, Number(target));
  if (host && /^(?:-|stdio)$/i.test(from)) return (process) => nc(derive(process, { argv: ['nc', host, target] }));
  if (!port || !command || command.includes('\\')) return undefined;
  const options = readOptions([port, ...(more.includes(',fork') ? ['-k'] : [])], { flags: 'k' });
  return (process) => netcatListen(process, options, ['sh', '-c', command]);
}
