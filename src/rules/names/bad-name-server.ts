import type { Cause } from '../cause';

export const badNameServer: Cause = {
  code: 'bad-name-server',
  stopsTasks: {},
  mayExplainFailure: true,
  page: {
    title: 'A DNS server must be given as an IP address',
    what: 'If a `dns` entry isn’t an IP address, Docker 28 creates the service, but none of its tasks start. Newer versions of Docker silently ignore the entry.',
    rule: '`dns` takes IP addresses: a container can’t look up the name of its own name server.',
    fix: 'Use the IP address of the DNS server.',
    example: 'dns: [192.0.2.53]',
  },
};
