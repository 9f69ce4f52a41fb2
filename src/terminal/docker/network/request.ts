import type { NetworkCreateRequest } from '../../../api';
import { dockerCommand, findCommand } from '../command';
import { parseArguments } from '../flags/parse';
import { pairsToMap } from '../service/parts';
import { addressPools } from './pools';

type Flags = Parameters<typeof addressPools>[0];

/** Returns the body that `docker network create` sends. */
export function buildNetworkRequest(name: string, flags: Flags, isNewer: boolean, driver = 'bridge') {
  return {
    Name: name,
    Driver: flags.changed('driver') ? flags.text('driver') : driver,
    Scope: flags.text('scope'),
    ...(flags.changed('ipv4') && { EnableIPv4: flags.is('ipv4') }),
    ...(flags.changed('ipv6') && { EnableIPv6: flags.is('ipv6') }),
    IPAM: {
      Driver: flags.changed('ipam-driver') ? flags.text('ipam-driver') : 'default',
      Options: pairsToMap(flags.all('ipam-opt')),
      Config: addressPools(flags, isNewer),
    },
    Internal: flags.is('internal'),
    Attachable: flags.is('attachable'),
    Ingress: flags.is('ingress'),
    ConfigOnly: flags.is('config-only'),
    ConfigFrom: flags.text('config-from') === '' ? null : { Network: flags.text('config-from') },
    Options: pairsToMap(flags.all('opt')),
    Labels: pairsToMap(flags.all('label')),
  };
}

/** Parses the arguments of `docker network create` for a form, whose default driver is `overlay`. */
export async function readNetworkCreate(words: readonly string[]) {
  const { path, flags } = findCommand(findCommand(dockerCommand, 'network')!, 'create')!;
  const place = { env: {}, cwd: '/', readText: async () => '' };
  const { values, operands } = await parseArguments(words, { command: path, flags, verbatim: false, place, warn() {} });

  const request = buildNetworkRequest(operands[0] ?? '', values, false, 'overlay') as NetworkCreateRequest;
  return { request: { ...request, CheckDuplicate: true }, operands };
}
