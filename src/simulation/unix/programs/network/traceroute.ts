import { second } from '../../../runtime';
import { isGnu } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { sleep } from '../../process';
import { lookup, resolveHostAddresses, reverseName } from '../dns/dns-client';
import { failureText } from './connection';

/**
 * BusyBox's `traceroute [-n] [-m HOPS] [-q PROBES] [-w SECONDS] HOST` prints the route to a host. Containers on the
 * same network are one hop away.
 */
export const traceroute: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'FIlnrv46', values: 'fmpqstwgizSx' });
  const [host, sizeText = isGnu(process) ? '60' : '46'] = options.operands;
  const text =
    'traceroute [-46lFnrv] [-f 1ST_TTL] [-m MAXTTL] [-q PROBES] [-p PORT]\n\t[-t TOS] [-w WAIT_SEC] [-s SRC_IP] [-i IFACE]\n\t[-z PAUSE_MSEC] HOST [BYTES]';
  if (options.wrong !== undefined || host === undefined) return usage(process, text, options.wrong);
  const hops = Number(options.value('m') ?? 30);
  const probes = Number(options.value('q') ?? 3);
  const wait = Number(options.value('w') ?? 3) * second;
  if (!(hops >= 1 && hops <= 255 && probes >= 1 && probes <= 10 && wait > 0)) {
    process.stderr(`traceroute: invalid number\n`);
    return 1;
  }
  const [address] = yield* resolveHostAddresses(process, host);
  if (address === undefined) {
    process.stderr(`traceroute: bad address '${host}'\n`);
    return 1;
  }
  const ttl = process.outside ? yield* process.outside.echo(process, address) : process.echo(address);
  if (ttl === 'no route') {
    process.stderr(`traceroute: can't connect to remote host (${address}): ${failureText(process, 'unrouted')}\n`);
    return 1;
  }
  process.stdout(`traceroute to ${host} (${address}), ${hops} hops max, ${sizeText} byte packets\n`);
  const known = options.has('n')
    ? undefined
    : lookup(process, reverseName(address), 'PTR')?.reply.answers.find(({ type }) => type === 'PTR')?.data;
  const end = { address, name: known?.replace(/\.$/, '') ?? address };
  const gateway = process.sandbox?.defaultRoute?.gateway;
  // A host that isn't on one of the container's networks is reached through the gateway.
  const way = ttl !== 64 && gateway ? [{ address: gateway, name: gateway }, end] : [end];
  for (let hop = 1; hop <= hops; hop++) {
    let line = `${String(hop).padStart(2)} `;
    let named = false;
    for (let probe = 0; probe < probes; probe++) {
      const there = way[hop - 1];
      if (!there || (process.outside ? ttl : process.echo(address)) === 'silence') {
        yield sleep(process.sim, wait);
        line += ' *';
        continue;
      }
      if (!named) line += options.has('n') ? ` ${there.address}` : ` ${there.name} (${there.address})`;
      named = true;
      line += `  0.00${4 + ((hop + probe * 3) % 6)} ms`;
    }
    process.stdout(`${line}\n`);
    if (named && hop === way.length) return 0;
  }
  return 0;
};
