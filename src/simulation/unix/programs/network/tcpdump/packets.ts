import type { LabPacket } from '../../../../../api';
import { stripPrefixLength } from '../../../../network/address';
import { cidrsOverlap } from '../../../../network/ipam';
import { questionSize } from '../../../../network/resolver/wire-size';
import type { Micros } from '../../../../runtime';
import { hashText } from '../../../../runtime/hash';
import type { Connection, Exchange } from '../../../capture';
import { clientPort } from '../../../capture';
import type { Process } from '../../../process';
import { byteLength, httpRequestText, httpResponseText } from '../../http/http-client';
import { interfacesOf } from '../interfaces';
import { resolverPort } from '../listeners';

export type Packet = LabPacket;
export type End = Packet['from'];

/** A packet's content, and whether it is a reply to the side that started the exchange. */
type Content = Pick<Packet, 'isReply' | 'text' | 'length' | 'data' | 'took'>;

/** The interface that an exchange goes through, with its address and MTU. */
interface Way {
  readonly device: string;
  readonly own: string;
  readonly mtu: number;
}

/** Returns the interface and source address that the routing table selects for a peer. */
function wayTo(process: Process, peer: string): Way | undefined {
  const all = interfacesOf(process).filter(({ address }) => address !== '');
  if (peer.startsWith('127.')) return { device: 'lo', own: '127.0.0.1', mtu: 65_535 };
  if (all.some(({ address }) => stripPrefixLength(address) === peer)) return { device: 'lo', own: peer, mtu: 65_535 };
  const way =
    all.find(({ address }) => cidrsOverlap(address, `${peer}/32`)) ??
    all.find(({ name }) => name === process.sandbox?.defaultRoute?.interfaceName);
  return way && { device: way.name, own: stripPrefixLength(way.address), mtu: way.mtu };
}

const failures = {
  NOERROR: '',
  FORMERR: ' FormErr',
  SERVFAIL: ' ServFail',
  NXDOMAIN: ' NXDomain',
  NOTIMP: ' NotImp',
  REFUSED: ' Refused',
};

function ofQuestion({ peer, reply, hasEdns, took }: Extract<Exchange, { kind: 'question' }>, now: Micros): Content[] {
  const { question, flags, answers, authority, size } = reply;
  const id = reply.id || hashText(`${now} ${question.name} ${question.type}`) % 65_536;
  const length = questionSize(question.name) + (hasEdns ? 11 : 0);
  const asks = `${id}${flags.rd ? '+' : ''}${hasEdns ? ' [1au]' : ''} ${question.type}? ${question.name} (${length})`;
  const marks = `${failures[reply.rcode]}${flags.aa ? '*' : ''}${flags.ra ? '' : '-'}${flags.tc ? '|' : ''}`;
  const records = answers.map(({ type, data }) => ` ${type} ${data}`).join(',');
  const text = `${id}${marks} ${answers.length}/${authority.length}/${reply.edns ? 1 : 0}${records} (${size})`;
  return [
    // iptables has already redirected the query to the embedded resolver's port, so tcpdump doesn't decode it as DNS.
    { text: peer === '127.0.0.11' ? `UDP, length ${length}` : asks, length },
    ...(reply.silent ? [] : [{ isReply: true, text, length: size, took }]),
  ];
}

/**
 * Returns a connection's TCP segments up to the request or, with `isAnswer`, from the response on. Only plain HTTP has
 * a known payload.
 */
function ofConnection(
  process: Pick<Process, 'sim'>,
  { port, request, outcome }: Connection,
  isAnswer: boolean,
  { now, mtu }: { readonly now: Micros; readonly mtu: number },
): Content[] {
  const [first, other] = [hashText(`${now} client`), hashText(`${now} server`)];
  const clocks = [first >>> 1, other >>> 1];
  const stamp = (isReply: boolean) => `TS val ${clocks[Number(isReply)]} ecr ${clocks[Number(!isReply)]}`;
  const opening = (times: string) =>
    `win ${mtu === 65_535 ? 65_495 : (mtu - 40) * Math.floor(65_535 / (mtu - 40))}, options [mss ${mtu - 40},sackOK,${times},nop,wscale 7]`;
  const bare = (isReply: boolean, text: string): Content => ({ isReply, text: `Flags ${text}, length 0`, length: 0 });
  const sent = [1, 1];
  const segment = (isReply: boolean, flags: string, data = ''): Content => {
    const [side, length] = [Number(isReply), byteLength(data)];
    const place = flags === '.' ? '' : `seq ${sent[side]}${length > 0 ? `:${sent[side]! + length}` : ''}, `;
    sent[side]! += flags === 'F.' ? 1 : length;
    const http = data !== '' && (port === 80 || port === 8_080) ? `: HTTP: ${data.split('\r\n', 1)[0]}` : '';
    const rest = `ack ${sent[1 - side]}, win 502, options [nop,nop,${stamp(isReply)}], length ${length}${http}`;
    return { isReply, text: `Flags [${flags}], ${place}${rest}`, length, data };
  };
  const asks = bare(false, `[S], seq ${first}, ${opening(`TS val ${clocks[0]} ecr 0`)}`);
  if (outcome?.kind !== 'answer') {
    const reset = outcome?.kind === 'refused' ? [bare(true, `[R.], seq 0, ack ${first + 1}, win 0`)] : [];
    return isAnswer ? [] : [asks, ...reset];
  }
  const begun = [
    asks,
    bare(true, `[S.], seq ${other}, ack ${first + 1}, ${opening(stamp(true))}`),
    segment(false, '.'),
  ];
  const isPlain = request.headers.host !== undefined && !request.isProbe && !String(port).endsWith('443');
  if (!isPlain) return isAnswer ? [] : begun;
  begun.push(segment(false, 'P.', httpRequestText(request)), segment(true, '.'));
  if (!isAnswer) return begun;
  const answer = outcome.raw ?? httpResponseText(process, outcome, request.method);
  return [
    segment(true, 'P.', answer),
    segment(false, '.'),
    segment(false, 'F.'),
    segment(true, 'F.'),
    segment(false, '.'),
  ];
}

/** Returns the packets of an exchange, as seen on the interfaces of the process's container. */
export function packetsOf(process: Process, exchange: Exchange): Packet[] {
  const way = wayTo(process, exchange.peer);
  return way
    ? packetsOn(way, exchange, process, exchange.peer === '127.0.0.11' ? resolverPort(process, 'udp') : 53)
    : [];
}

/** Returns the packets of an exchange that starts now. DNS queries are addressed to `dnsPort`. */
export function packetsOn(way: Way, exchange: Exchange, process: Pick<Process, 'sim'>, dnsPort = 53): Packet[] {
  const { peer, isIncoming = false } = exchange;
  const { now } = process.sim;
  const [client, server] = isIncoming ? [peer, way.own] : [way.own, peer];
  const packets = (protocol: Packet['protocol'], port: number | undefined, contents: Content[], portIn = port) =>
    contents.map((content): Packet => {
      const near = { address: client, ...(port !== undefined && { port: clientPort(now) }) };
      const far = { address: server, ...(port !== undefined && { port: content.isReply ? port : portIn }) };
      const [from, to] = content.isReply ? [far, near] : [near, far];
      const isIn = way.device === 'lo' || isIncoming !== (content.isReply ?? false);
      return { ...content, protocol, device: way.device, isIn, from, to };
    });
  if (exchange.kind === 'ping') {
    const { id, sequence, size } = exchange.ping;
    const echo = (word: string) => ({
      text: `ICMP echo ${word}, id ${id}, seq ${sequence}, length ${size + 8}`,
      length: size,
    });
    const reply = exchange.isAnswered ? [{ ...echo('reply'), isReply: true }] : [];
    return packets('icmp', undefined, [echo('request'), ...reply]);
  }
  if (exchange.kind === 'question') return packets('udp', 53, ofQuestion(exchange, now), dnsPort);
  const { connection, kind } = exchange;
  const { isUdp, raw, body } = connection.request;
  if (!isUdp)
    return packets('tcp', connection.port, ofConnection(process, connection, kind === 'answer', { now, mtu: way.mtu }));
  const length = byteLength(raw ?? body);
  return kind === 'answer' ? [] : packets('udp', connection.port, [{ text: `UDP, length ${length}`, length }]);
}
