import { parseDocument, visit } from 'yaml';
import { addressesFile } from '../../formats/paths';
import { stripPrefixLength } from '../../simulation/network/address';
import type { Program } from '../../simulation/unix';
import { hasAddress, hasHostname } from '../../terminal/shell/engines';
import { waitFor } from '../../terminal/shell/wait-for';
import { isInLogin, storeWrittenFiles } from '../shell-tools/login';
import { labOf } from '../shell-tools/own-machine';

const folder = '/etc/netplan';

/**
 * Returns the IPv4 addresses that a netplan file assigns to interfaces. Name server addresses have no prefix length and
 * are skipped.
 */
function addressesIn(text: string): readonly string[] {
  const found: string[] = [];
  visit(parseDocument(text), {
    Pair(_, { key, value }) {
      if (`${key}` === 'addresses') found.push(...(`${value}`.match(/(?:\d+\.){3}\d+\/\d+/g) ?? []));
    },
  });
  return found;
}

/**
 * Imitates `netplan apply` and `try`, which add static addresses to a machine. They have an effect only in a login to a
 * machine: without one, a tutorial shows a single example of what the reader does on every machine.
 */
export const netplan: Program = function* (process) {
  const { argv, fs, hostname } = process;
  const applies = argv.some((word) => /^(?:apply|try)$/.test(word)) && isInLogin(process) && fs.isFolder(folder);
  if (!applies) return 0;
  const machines = yield* waitFor(labOf(process).nodes());
  if (!machines.some((one) => hasHostname(one, hostname))) return 0;
  const isFree = (address: string) =>
    !machines.some((one) => (one.Hostname === hostname ? one.Address === address : hasAddress(one, address)));
  const addresses = fs
    .list(folder)
    .flatMap((name) => (name.endsWith('.yaml') ? addressesIn(fs.read(`${folder}/${name}`) ?? '') : []))
    .filter((one) => isFree(stripPrefixLength(one)));
  fs.write(addressesFile, [...new Set(addresses)].join('\n'));
  yield* storeWrittenFiles(process, hostname);
  return 0;
};
