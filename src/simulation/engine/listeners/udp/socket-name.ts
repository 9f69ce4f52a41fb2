import ipaddr from 'ipaddr.js';

/** Linux's numbers for the address families. */
const inet = 2;
const inet6 = 10;

/** Encodes an address and a port as `struct sockaddr_in` or `struct sockaddr_in6`. */
export function writeSocketName(address: string, port: number): Buffer {
  const octets = ipaddr.parse(address).toByteArray();
  const six = octets.length === 16;
  const name = Buffer.alloc(six ? 28 : 16);
  name.writeUInt16LE(six ? inet6 : inet, 0);
  name.writeUInt16BE(port, 2);
  name.set(octets, six ? 8 : 4);
  return name;
}

/** Decodes a socket address that `writeSocketName` encoded. */
export function readSocketName(name: Buffer): { readonly address: string; readonly port: number } {
  const octets = name.readUInt16LE(0) === inet6 ? name.subarray(8, 24) : name.subarray(4, 8);
  return { address: ipaddr.fromByteArray([...octets]).toString(), port: name.readUInt16BE(2) };
}
