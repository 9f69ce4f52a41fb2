import type { Cause } from '../cause';

export const badSubnet: Cause = {
  code: 'bad-subnet',
  errorTexts: [
    /ipam configuration: |invalid CIDR address|no matching subnet for gateway|must have a corresponding subnet/i,
  ],
  stopsTasks: {},
  whileRunning: 'settled',
  page: {
    title: 'This is not a valid subnet',
    what: 'Docker refuses the network.',
    rule: 'A subnet is written as an IP address, a slash and a prefix length.',
    fix: 'Write the subnet in CIDR notation, such as `10.20.0.0/24`.',
  },
};
