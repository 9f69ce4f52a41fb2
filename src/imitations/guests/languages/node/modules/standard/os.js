/* Node's `os` module, which describes the simulated machine. */
const { hostname, cpus, memory } = ask('machine');
const loopback = {
  name: 'lo',
  address: '127.0.0.1',
  netmask: '255.0.0.0',
  mac: '00:00:00:00:00:00',
  cidr: '127.0.0.1/8',
};

module.exports = {
  EOL: '\n',
  hostname: () => hostname,
  platform: () => 'linux',
  type: () => 'Linux',
  arch: () => 'x64',
  release: () => '6.1.0-40-amd64',
  uptime: () => 3600,
  totalmem: () => memory,
  freemem: () => Math.floor(memory / 2),
  loadavg: () => [0, 0, 0],
  tmpdir: () => '/tmp',
  homedir: () => process.env.HOME ?? '/root',
  cpus: () => Array.from({ length: cpus }, () => ({ model: 'Virtual CPU', speed: 2500 })),
  networkInterfaces: () =>
    Object.fromEntries(
      [loopback, ...ask('interfaces')].map(({ name, address, netmask, mac, cidr }) => [
        name,
        [{ address, netmask, family: 'IPv4', mac, internal: name === 'lo', cidr }],
      ]),
    ),
};

// As in Node, a function such as `os.hostname` converts to its result when it is used in a string.
for (const name of [
  'hostname',
  'platform',
  'type',
  'arch',
  'release',
  'uptime',
  'totalmem',
  'freemem',
  'tmpdir',
  'homedir',
])
  module.exports[name][Symbol.toPrimitive] = module.exports[name];
