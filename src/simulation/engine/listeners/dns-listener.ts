import dgram from 'node:dgram';
import { once } from 'node:events';
import net from 'node:net';
import { joinHostPort } from '../../../formats/host-port';
import type { QueryQueue } from '../dns/query-queue';
import type { DnsAddress, DnsListener, DnsOpener } from '../dns/resolvers';
import { DnsConnections } from './dns-connections';
import { Datagrams } from './udp/datagrams';
import type { SocketCalls } from './udp/socket-calls';
import { socketCalls } from './udp/socket-calls';
import { writeSocketName } from './udp/socket-name';

/** The number of free ports to try when the one that UDP got is taken for TCP. */
const attempts = 16;
/** The socket buffer size, which absorbs bursts while the host is busy. */
const receiveBuffer = 4 * 1024 * 1024;

/** Opens resolvers on UDP and TCP sockets of the host. */
export const dnsOpener: DnsOpener = {
  open: (questions, address) => listenDns(questions, address, socketCalls()),
  allocate: (size) => Buffer.allocUnsafe(size),
};

/**
 * Listens for DNS on one port, by UDP and TCP. Rejects if the port is taken. The optional native `calls` only speed up
 * a flood of queries.
 */
export async function listenDns(questions: QueryQueue, address: DnsAddress, calls?: SocketCalls): Promise<DnsListener> {
  for (let attempt = 1; ; attempt++) {
    const { socket: udp, waiting } = await bindUdp(address, calls);
    const { port } = udp.address();
    const connections = new DnsConnections(questions);
    try {
      const tcp = net.createServer((socket) => connections.add(socket));
      await once(tcp.listen(port, address.host), 'listening');
      serve(udp, questions, waiting);
      return { address: joinHostPort(address.host, port), close: () => close(udp, tcp, connections) };
    } catch (error) {
      udp.close();
      if (address.port !== 0 || attempt === attempts) throw error;
    }
  }
}

/** Answers UDP queries. Whenever one arrives, `waiting` answers the other queued datagrams in batches. */
function serve(socket: dgram.Socket, questions: QueryQueue, waiting: Datagrams | undefined): void {
  const answering = {
    quick: (message: Uint8Array) => questions.quick(message),
    slow: (message: Uint8Array, port: number, address: string) => {
      questions.ask(message, 'udp', (late) => {
        if (late) send(socket, late, port, address);
      });
    },
  };
  socket.on('message', (message, { port, address }) => {
    const reply = questions.quick(message);
    // Send without an offset and length, because the socket would otherwise slice the reply again.
    if (reply) socket.send(reply, port, address);
    else answering.slow(message, port, address);
    waiting?.answer(answering);
  });
}

/** Sends a delayed reply, which is dropped if the socket has closed meanwhile. */
function send(socket: dgram.Socket, message: Uint8Array, port: number, address: string): void {
  try {
    socket.send(message, 0, message.length, port, address);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SOCKET_DGRAM_NOT_RUNNING') throw error;
  }
}

interface Bound {
  readonly socket: dgram.Socket;
  readonly waiting: Datagrams | undefined;
}

async function bindUdp({ host, port }: DnsAddress, calls: SocketCalls | undefined): Promise<Bound> {
  const six = host.includes(':');
  const socket = dgram.createSocket({
    type: six ? 'udp6' : 'udp4',
    recvBufferSize: receiveBuffer,
    sendBufferSize: receiveBuffer,
    // Peers are always IP addresses, so this custom lookup returns at once instead of waiting for a tick.
    lookup: (name, _options, found) => found(null, name, six ? 6 : 4),
  });
  const name = writeSocketName(host, port);
  // If the native bind fails, Node's own bind fails too and reports the reason.
  const fd = calls?.bind(name);
  const waiting = calls && fd !== undefined ? new Datagrams(calls, fd, name.length) : undefined;

  // With this lookup or a descriptor, `bind` emits its event before it returns.
  const listening = once(socket, 'listening');
  socket.bind(fd === undefined ? { port, address: host } : { fd });
  await listening;

  // Ignore send errors: the client just gets no reply.
  socket.on('error', () => {});
  return { socket, waiting };
}

async function close(udp: dgram.Socket, tcp: net.Server, connections: DnsConnections): Promise<void> {
  await udp[Symbol.asyncDispose]();
  connections.end();
  await tcp[Symbol.asyncDispose]();
}
