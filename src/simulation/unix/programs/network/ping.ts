import type { Micros } from '../../../runtime';
import { millisecond, second } from '../../../runtime';
import { isOfPackage } from '../../gnu';
import { readOptions, usage } from '../../options';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import { isAddress, resolveHostAddresses, reverseLookupName } from '../dns/dns-client';
import { failureText } from './connection';
import { interfacesOf, routeFor } from './interfaces';

const usageText =
  'ping [OPTIONS] HOST\n\nSend ICMP ECHO_REQUESTs to HOST\n\n\t-4,-6\t\tForce IP or IPv6 name resolution\n\t-c CNT\t\tSend only CNT pings\n' +
  '\t-s SIZE\t\tSend SIZE data bytes in packets (default 56)\n\t-i SECS\t\tInterval\n\t-A\t\tPing as soon as reply is received\n\t-t TTL\t\tSet TTL\n' +
  '\t-I IFACE/IP\tSource interface or IP address\n\t-W SEC\t\tSeconds to wait for the first response (default 10)\n' +
  '\t\t\t(after all -c CNT packets are sent)\n\t-w SEC\t\tSeconds until ping exits (default:infinite)\n' +
  '\t\t\t(can exit earlier with -c CNT)\n\t-q\t\tQuiet, only display output at start/finish\n\t-p HEXBYTE\tPayload pattern';

/** Returns a ping's round-trip time in a container network: about 0.1 ms, slightly different for each packet. */
function roundTrip(sequence: number): Micros {
  return 90 + ((sequence * 37 + 13) % 41);
}

function milliseconds(time: Micros): string {
  return (time / millisecond).toFixed(3);
}

/** The output and exit code that differ between BusyBox's ping and Debian's, from iputils. */
interface Words {
  readonly head: (host: string, address: string, size: number) => string;
  readonly unknown: (host: string) => string;
  readonly reply: (from: string, size: number, number: number, ttl: number, time: Micros) => string;
  readonly end: (host: string, sent: number, times: readonly Micros[], took: Micros, errors: number) => string;
  readonly noAddress: number;
}

function range(times: readonly Micros[]): readonly string[] {
  const average = times.reduce((sum, time) => sum + time, 0) / times.length;
  const spread = Math.sqrt(times.reduce((sum, time) => sum + (time - average) ** 2, 0) / times.length);
  return [Math.min(...times), average, Math.max(...times), spread].map(milliseconds);
}

const lossOf = (sent: number, times: readonly Micros[]) => Math.floor(((sent - times.length) * 100) / sent);

const busybox: Words = {
  head: (host, address, size) => `PING ${host} (${address}): ${size} data bytes\n`,
  unknown: (host) => `ping: bad address '${host}'\n`,
  reply: (from, size, number, ttl, time) =>
    `${size + 8} bytes from ${from}: seq=${number} ttl=${ttl} time=${milliseconds(time)} ms\n`,
  end(host, sent, times) {
    const [least, average, most] = times.length > 0 ? range(times) : [];
    const trips = least === undefined ? '' : `round-trip min/avg/max = ${least}/${average}/${most} ms\n`;
    return `\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${times.length} packets received, ${lossOf(sent, times)}% packet loss\n${trips}`;
  },
  noAddress: 1,
};

const iputils: Words = {
  head: (host, address, size) => `PING ${host} (${address}) ${size}(${size + 28}) bytes of data.\n`,
  unknown: (host) => `ping: ${host}: Name or service not known\n`,
  reply: (from, size, number, ttl, time) =>
    `${size + 8} bytes from ${from}: icmp_seq=${number + 1} ttl=${ttl} time=${milliseconds(time)} ms\n`,
  end(host, sent, times, took, errors) {
    const trips = times.length > 0 ? `rtt min/avg/max/mdev = ${range(times).join('/')} ms\n` : '\n';
    const time = Math.round(took / millisecond);
    return `\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${times.length} received, ${errors > 0 ? `+${errors} errors, ` : ''}${lossOf(sent, times)}% packet loss, time ${time}ms\n${trips}`;
  },
  noAddress: 2,
};

/** Returns the MTU of the interface that routes to an address. */
function mtuTo(process: Process, address: string): number {
  if (address.startsWith('127.')) return 65_535;
  const device = routeFor(process, address)?.device;
  return interfacesOf(process).find(({ name }) => name === device)?.mtu ?? 1_500;
}

/** Simulates BusyBox's or iputils' `ping`. Without `-c` or `-w`, it runs until it is stopped. */
export const ping: Program = function* (process) {
  const words = isOfPackage(process, 'iputils') ? iputils : busybox;
  const options = readOptions(process.argv.slice(1), {
    flags: words === iputils ? '46qAnD' : '46qAn',
    values: words === iputils ? 'csitIWwpM' : 'csitIWwp',
  });
  const [host] = options.operands;
  if (options.wrong !== undefined || host === undefined) return usage(process, usageText, options.wrong);
  const numbers: Record<string, number> = {};
  for (const name of ['c', 's', 'i', 'W', 'w']) {
    const text = options.value(name);
    if (text === undefined) continue;
    if (!/^\d+(\.\d+)?$/.test(text)) {
      process.stderr(`ping: invalid number '${text}'\n`);
      return 1;
    }
    numbers[name] = Number(text);
  }
  const { c: count = Number.POSITIVE_INFINITY, s: size = 56, i: interval = 1, W: linger = 10, w: deadline } = numbers;
  // BusyBox's ping ignores a `:PORT` suffix.
  const [address] = yield* resolveHostAddresses(
    process,
    words === busybox ? host.replace(/(?<=^[^:]+):\d+$/, '') : host,
  );
  if (address === undefined) {
    process.stderr(words.unknown(host));
    return words.noAddress;
  }
  const isNamed = words === iputils && !isAddress(host);
  // If the reverse lookup finds no name, a container shows the address, as for a service. A machine shows the host
  // name, since it finds other machines in /etc/hosts.
  const name = isNamed
    ? ((yield* reverseLookupName(process, address)) ?? (process.outside ? host : address))
    : undefined;
  const from = name === undefined ? address : `${name} (${address})`;
  const mtu = options.value('M') === 'do' ? mtuTo(process, address) : Number.POSITIVE_INFINITY;
  const isTooLong = size + 28 > mtu;
  const quiet = options.has('q');
  const { sim, signals } = process;
  const end = deadline === undefined ? Number.POSITIVE_INFINITY : sim.now + deadline * second;
  const begun = sim.now;
  const times: Micros[] = [];
  let sent = 0;
  let lastSent = begun;
  let wake: (() => void) | undefined;
  let interrupted = false;
  // Ctrl-C stops ping, which then prints its statistics.
  const before = signals.handler;
  signals.handler = (number) => {
    if (number !== 2) return before?.(number) ?? false;
    interrupted = true;
    wake?.();
    return true;
  };
  const pause = (duration: Micros) => (resume: () => void) => {
    const stop = sleep(sim, duration)(resume);
    wake = resume;
    return () => {
      wake = undefined;
      stop();
    };
  };
  try {
    process.stdout(words.head(host, address, size));
    while (sent < count && sim.now < end && !interrupted) {
      const packet = { id: process.pid, sequence: words === iputils ? sent + 1 : sent, size };
      if (isTooLong) process.stderr(`ping: local error: message too long, mtu=${mtu}\n`);
      const ttl = isTooLong
        ? 'silence'
        : process.outside
          ? yield* process.outside.echo(process, address)
          : process.echo(address, packet);
      if (ttl === 'no route') {
        process.stderr(`ping: ${words === iputils ? 'connect' : 'sendto'}: ${failureText(process, 'unrouted')}\n`);
        return 1;
      }
      lastSent = sim.now;
      const answered = ttl !== 'silence';
      // A low TTL means a server on the internet, many routers away, so the reply takes longer.
      const time = roundTrip(sent) * (answered && ttl < 60 ? 100 : 1);
      if (answered) {
        yield pause(time);
        if (interrupted) break;
        times.push(time);
        const stamp = options.has('D') ? `[${(sim.now / second).toFixed(6)}] ` : '';
        if (!quiet) process.stdout(stamp + words.reply(from, size, sent, ttl, time));
      }
      sent++;
      const wait =
        sent < count ? interval * second - (answered ? time : 0) : answered || isTooLong ? 0 : linger * second;
      const left = Math.min(Math.max(wait, 0), end - sim.now);
      if (left > 0 && !interrupted) yield pause(left);
    }
  } finally {
    if (before) signals.handler = before;
    else delete signals.handler;
  }
  process.stdout(words.end(host, sent, times, lastSent - begun, isTooLong ? sent : 0));
  return times.length === 0 ? 1 : 0;
};
