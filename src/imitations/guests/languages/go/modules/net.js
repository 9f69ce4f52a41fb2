/* Go's `net` package: name lookups and the container's addresses. */
const { networkInterfaces } = require('./os');

class IP {
  constructor(text) {
    this.String = () => text;
    this.toJSON = this.String;
  }

  To4 = () => this;
  IsLoopback = () => this.String().startsWith('127.');
  IsGlobalUnicast = () => !this.IsLoopback();
  IsLinkLocalUnicast = () => false;
}

/** Creates a class for an IP address with a mask or port. */
const addressType = () =>
  class {
    constructor(address, text) {
      Object.assign(this, { IP: new IP(address), String: () => text });
    }
  };
const [IPNet, IPAddr, UDPAddr] = [addressType(), addressType(), addressType()];

const flags = { FlagUp: 1, FlagLoopback: 4 };
const interfaces = () =>
  Object.entries(networkInterfaces()).map(([Name, [{ address, cidr, mac, internal }]]) => ({
    Name,
    HardwareAddr: { String: () => (internal ? '' : mac) },
    Flags: flags.FlagUp | (internal ? flags.FlagLoopback : 0),
    Addrs: () => [[new IPNet(address, cidr)], null],
  }));

function lookUp(name, kind) {
  const found = ask('addresses', name);
  return found.length > 0
    ? [found.map(kind), null]
    : [null, new Error(`lookup ${name} on 127.0.0.11:53: no such host`)];
}

function SplitHostPort(text) {
  const [, host, port] = /^\[?(.*?)\]?:(\w*)$/.exec(text) ?? [];
  return host === undefined ? ['', '', new Error(`address ${text}: missing port in address`)] : [host, port, null];
}

module.exports = {
  ...flags,
  IPNet,
  IPAddr,
  UDPAddr,
  SplitHostPort,
  JoinHostPort: (host, port) => `${host}:${port}`,
  Interfaces: () => [interfaces(), null],
  InterfaceAddrs: () => [interfaces().flatMap((one) => one.Addrs()[0]), null],
  LookupHost: (name) => lookUp(name, String),
  LookupIP: (name) => lookUp(name, (address) => new IP(address)),
  /** Supports only UDP, which programs dial to find their own address. Sending data isn't simulated. */
  Dial(kind, place) {
    const source = kind.startsWith('udp') && ask('source', SplitHostPort(place)[0]);
    if (!source) throw new TypeError("net.Dial isn't simulated");
    return [{ LocalAddr: () => new UDPAddr(source, `${source}:45678`), Close: () => null }, null];
  },
};
