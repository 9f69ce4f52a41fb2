import { Expression, ExpressionError } from '../../../library/expression';
import { readOptions } from '../../../options';
import type { Program } from '../../../process';
import { hostAddresses } from '../../dns/dns-client';
import { formattedTime } from '../../system/date';
import { reportUnsimulated } from '../../without';
import type { Filter } from './filter';
import { FilterError, readFilter } from './filter';
import { capturePackets, hasPackets, noPacketsHint } from './listen';
import type { Packet } from './packets';

/** Returns a packet's readable payload. Dots replace the headers inside a VXLAN packet. */
const payloadOf = ({ data = '', inner, length }: Packet): string =>
  inner?.data ? '.'.repeat(length - inner.length) + inner.data : data;

/**
 * `ngrep [-iqt] [-d DEVICE] [-n COUNT] [-W byline] PATTERN [FILTER]` prints the packets whose payload matches, and a
 * `#` for every packet.
 */
export const ngrep: Program = function* (process) {
  const { stdout, stderr } = process;
  const options = readOptions(process.argv.slice(1), { flags: 'ilpqt', values: 'dnW' });
  const form = options.value('W') ?? 'normal';
  if (options.wrong !== undefined || !/^(?:byline|normal)$/.test(form))
    return reportUnsimulated(process, options.wrong ?? `-W ${form}`);
  const device = options.value('d') ?? (process.isInOverlay ? 'br0' : 'eth0');
  const isFilter = /^(?:dst|host|net|port|src|tcp|udp)\b/.test(options.operands[0] ?? '');
  const [pattern = '', ...words] = isFilter ? ['', ...options.operands] : options.operands;
  let filter: Filter;
  let expression: Expression;
  try {
    if (!hasPackets(process, device)) throw new FilterError(noPacketsHint);
    filter = readFilter(words.join(' '), (name) => hostAddresses(process, name));
    expression = Expression.of(pattern, { ignoreCase: options.has('i'), escapesInLists: true, first: true });
  } catch (error) {
    if (!(error instanceof FilterError || error instanceof ExpressionError)) throw error;
    stderr(`ngrep: ${error.message}\n`);
    return 2;
  }
  const own = words.length > 0 ? `( ${words.join(' ')} ) and ` : '';
  stdout(
    `interface: ${device}\nfilter: ${own}((ip || ip6) || (vlan && (ip || ip6)))\n${pattern && `match: ${pattern}\n`}`,
  );
  let seen = 0;
  const matched = yield* capturePackets(
    process,
    device,
    Number(options.value('n')) || Number.POSITIVE_INFINITY,
    (packet, time) => {
      if (!filter(packet)) return false;
      seen++;
      if (!options.has('q')) stdout('#');
      const payload = payloadOf(packet);
      if (payload === '' || !expression.test(payload)) return false;
      const { from, to, inner } = packet;
      const when = options.has('t') ? formattedTime(time, '%Y/%m/%d %T.%6N ') : '';
      const text = payload.replace(/[^\n -~]/g, '.');
      const lines =
        form === 'byline'
          ? `${text}\n`
          : text.replaceAll('\n', '.').replace(/.{1,75}/g, (line) => `  ${line.padEnd(75)}\n`);
      stdout(
        `\n${inner ? 'U' : 'T'} ${when}${from.address}:${from.port} -> ${to.address}:${to.port}${inner ? '' : ' [AP]'} #${seen}\n${lines}`,
      );
      return true;
    },
  );
  if (!options.has('q')) stdout(`exit\n${seen} received, ${matched} matched\n`);
  return 0;
};
