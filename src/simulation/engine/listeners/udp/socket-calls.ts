import { createRequire } from 'node:module';
import { once } from 'es-toolkit/function';
import type * as Koffi from 'koffi';
import { isExecutable } from '../shipped-files';

/** A C type with a known size and layout. */
export type CType = ReturnType<typeof Koffi.struct>;

/** The UDP system calls that Node doesn't offer, and their struct types. */
export interface SocketCalls {
  readonly koffi: typeof Koffi;
  /** The type `struct iovec`, which describes a buffer. */
  readonly iovec: CType;
  /** The type `struct mmsghdr`, which points to a datagram and its sender's address, and holds its size. */
  readonly mmsghdr: CType;
  /** Binds a UDP socket to a `struct sockaddr`. Returns its file descriptor, or undefined on failure. */
  bind(name: Buffer): number | undefined;
  /** Receives up to `count` queued datagrams. Returns their number, or -1 if there are none. */
  receive(socket: number, headers: Uint8Array, count: number): number;
  /** Sends `count` datagrams. Returns the number sent, or -1 if the first one failed. */
  send(socket: number, headers: Uint8Array, count: number): number;
}

/** The values of Linux's socket constants on x64 and arm64. */
const datagramSocket = 0o2_004_002; // SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC
const doNotWait = 0x40;
const processors = ['x64', 'arm64'];

/** Returns the system calls, or undefined if the platform lacks them or koffi isn't installed. */
export const socketCalls = once(load);

function load(): SocketCalls | undefined {
  if (process.platform !== 'linux' || !processors.includes(process.arch)) return undefined;
  // The executable may lie in a shared folder, so it loads nothing from beside itself.
  if (isExecutable) return undefined;

  let koffi: typeof Koffi;
  try {
    // koffi isn't bundled, because it contains platform-specific binaries.
    koffi = createRequire(__filename)('koffi');
  } catch {
    return undefined;
  }
  const system = koffi.load(null);
  const socket = system.func('int socket(int, int, int)');
  const bind = system.func('int bind(int, void *, uint32_t)');
  const close = system.func('int close(int)');
  const recvmmsg = system.func('int recvmmsg(int, void *, unsigned int, int, void *)');
  const sendmmsg = system.func('int sendmmsg(int, void *, unsigned int, int)');
  const msghdr = koffi.struct({
    msg_name: 'void *',
    msg_namelen: 'uint32_t',
    msg_iov: 'void *',
    msg_iovlen: 'size_t',
    msg_control: 'void *',
    msg_controllen: 'size_t',
    msg_flags: 'int',
  });
  return {
    koffi,
    iovec: koffi.struct({ iov_base: 'void *', iov_len: 'size_t' }),
    mmsghdr: koffi.struct({ msg_hdr: msghdr, msg_len: 'unsigned int' }),
    bind: (name) => {
      const opened = socket(name.readUInt16LE(0), datagramSocket, 0);
      if (opened < 0) return undefined;
      if (bind(opened, name, name.length) === 0) return opened;
      close(opened);
      return undefined;
    },
    receive: (from, headers, count) => recvmmsg(from, headers, count, doNotWait, null),
    send: (to, headers, count) => sendmmsg(to, headers, count, doNotWait),
  };
}
