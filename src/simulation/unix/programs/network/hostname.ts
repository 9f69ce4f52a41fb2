import { stripPrefixLength } from '../../../network/address';
import { isGnu } from '../../gnu';
import { hostnameOf } from '../../machine';
import { usage } from '../../options';
import type { Program } from '../../process';
import { resolveHostEntry } from '../dns/dns-client';
import { interfacesOf } from './interfaces';

/**
 * `hostname` prints the host name. `-s` prints its first label; `-i`, `-f`, `-d` and `-a` look up its addresses, full
 * name, domain and aliases.
 */
export const hostname: Program = function* (process) {
  const option = process.argv[1] ?? '';
  const hostname = hostnameOf(process);
  if (option === '-I') {
    process.stdout(
      `${interfacesOf(process)
        .flatMap(({ address, address6 }) => [address, address6])
        .filter((address) => address !== '')
        .map((address) => `${stripPrefixLength(address)} `)
        .join('')}\n`,
    );
    return 0;
  }
  if (/^[^-]/.test(option) && process.machine?.lacks?.('SYS_ADMIN')) {
    const why = isGnu(process) ? 'you must be root to change the host name' : 'sethostname: Operation not permitted';
    process.stderr(`hostname: ${why}\n`);
    return 1;
  }
  if (/^-(?![AdfFis]$)/.test(option) && !(option === '-a' && isGnu(process)))
    return usage(process, 'hostname [-sidf] [HOSTNAME]', `unrecognized option '${option}'`);
  if (!['-a', '-i', '-f', '-d'].includes(option)) {
    process.stdout(`${option === '-s' ? hostname.split('.')[0] : hostname}\n`);
    return 0;
  }
  const { names, addresses, unanswered } = yield* resolveHostEntry(process, hostname);
  if (addresses.length === 0) {
    const why = unanswered ? 'Host name lookup failure' : 'Unknown host';
    process.stderr(`hostname: ${hostname}: ${why}\n`);
    return 1;
  }
  const [name = ''] = names;
  if (option === '-i') process.stdout(`${addresses.join(' ')}\n`);
  else if (option === '-a') process.stdout(`${names.slice(1).join(' ')}\n`);
  else if (option === '-f') process.stdout(`${name}\n`);
  else if (name.includes('.')) process.stdout(`${name.slice(name.indexOf('.') + 1)}\n`);
  return 0;
};
