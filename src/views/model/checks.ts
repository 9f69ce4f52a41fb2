import ipaddr from 'ipaddr.js';
import type { PortConfig } from '../../api';
import { parseDuration } from '../../formats/duration';
import { isImageReference } from '../../formats/reference';
import { parseCpus, parseSize } from '../../formats/size';
import { splitWords } from '../../formats/words';
import { parseAddress, parsePrefix } from '../../network/ipam';
import { parseConstraints } from '../../swarm/constraint';
import { goQuote } from '../../template/literals';
import { t } from './l10n';
import { splitList } from './units';

/**
 * What can be known to be refused before the engine is asked, in the engine's words (API-25, API-26, ALLOC-18, SCHED-31).
 * Each check gives the message, or nothing. The engine has the last word: what it refuses beyond this is shown as it says it.
 */
export type Check = (text: string) => string | undefined;

const SERVICE_NAME = /^[a-zA-Z0-9]([a-zA-Z0-9-_]*[A-Za-z0-9])?$/;

/** API-26; an empty name lets the engine make one up. */
export function checkServiceName(taken: readonly string[]): Check {
  const lower = new Map(taken.map((name) => [name.toLowerCase(), name]));
  return (text) => {
    if (text === '') return undefined;
    if (!SERVICE_NAME.test(text)) return 'name must be valid as a DNS name component';
    if (text.length > 63) return 'name must be 63 characters or fewer';
    if (lower.has(text.toLowerCase())) return `name conflicts with an existing object: service ${text} already exists`;
    return undefined;
  };
}

/** Overlay names obey the DNS rule too; other drivers take more. */
export function checkNetworkName(taken: readonly string[]): Check {
  const names = new Set(taken);
  return (text) => {
    if (text === '') return t('A network needs a name.');
    if (!SERVICE_NAME.test(text)) return 'name must be valid as a DNS name component';
    if (text.length > 63) return 'name must be 63 characters or fewer';
    if (names.has(text)) return `network with name ${text} already exists`;
    return undefined;
  };
}

/** A share from 0 to 1. */
export const checkRatio: Check = (text) =>
  /^(0|1|0?\.\d+|[01]\.\d*)$/.test(text) && Number(text) <= 1 ? undefined : t('Enter a number from 0 to 1.');

/** The name of a service's image (API-25). */
export const checkImage: Check = (text) => {
  if (text === '') return 'ContainerSpec: image reference must be provided';
  return isImageReference(text) ? undefined : `ContainerSpec: ${goQuote(text)} is not a valid repository/tag`;
};

/** A whole number that is not negative; `least` and `most` narrow it. */
export function checkCount(least = 0, most = Number.MAX_SAFE_INTEGER): Check {
  return (text) => {
    if (/^-\d+$/.test(text)) return 'Number of replicas must be non-negative';
    if (!/^\d+$/.test(text)) return t('Enter a whole number.');
    const count = Number(text);
    return count < least || count > most ? t('Enter a number from {0} to {1}.', least, most) : undefined;
  };
}

/** TALK-9: a subnet without a prefix length is refused in the engine's words. Empty lets the engine choose. */
export const checkSubnet: Check = (text) => {
  if (text === '' || parsePrefix(text)) return undefined;
  return `Invalid subnet ${text} : invalid CIDR address: ${text}`;
};

/** The subnet that a text most likely means, where it lacks the prefix length or names a host in the subnet. */
export function meantSubnet(text: string): string | undefined {
  const [address = '', length] = text.replace(/\/$/, '').split('/');
  const isFour = ipaddr.IPv4.isValidFourPartDecimal(address);
  const bits = length ?? (isFour ? '24' : '64');
  if (!(isFour || ipaddr.IPv6.isValid(address)) || !parsePrefix(`${address}/${bits}`)) return undefined;
  const first = (isFour ? ipaddr.IPv4 : ipaddr.IPv6).networkAddressFromCIDR(`${address}/${bits}`).toString();
  return length !== undefined && first === ipaddr.parse(address).toString() ? undefined : `${first}/${bits}`;
}

/** A gateway must lie in the subnet; empty lets the engine take the first address. */
export function checkGateway(subnet: string): Check {
  return (text) => {
    if (text === '') return undefined;
    const gateway = parseAddress(text);
    if (!gateway) return `invalid argument ${goQuote(text)} for "--gateway" flag: not an IP address`;
    const range = parsePrefix(subnet);
    const isInside = range?.family === gateway.family && range.first <= gateway.value && gateway.value <= range.last;
    return isInside ? undefined : `no matching subnet for gateway ${text}`;
  };
}

/**
 * What one of the docker command's own readers makes of a text goes on to `judge`, which may have something against it;
 * a text that cannot be read is refused in the reader's words.
 */
function readable<T>(read: (text: string) => T, judge?: (value: T) => string | undefined): Check {
  return (text) => {
    try {
      const value = read(text.trim());
      return judge?.(value);
    } catch (error) {
      return (error as Error).message;
    }
  };
}

/** One `key==value` or `key!=value` (SCHED-30, SCHED-31), several separated by commas. */
export const checkConstraints: Check = readable((text) => parseConstraints(splitList(text)));

/** Variables `NAME=value`, separated by blanks, quoted as in a shell. */
export const checkEnv: Check = readable(splitWords, (words) => {
  const bad = words.find((word) => word.startsWith('='));
  return bad === undefined ? undefined : `invalid environment variable: ${bad}`;
});

export const checkLabels: Check = readable(splitWords, (words) => {
  const bad = words.find((word) => word.startsWith('='));
  return bad === undefined ? undefined : `invalid label '${bad}': empty name`;
});

export const checkWords: Check = readable(splitWords);

/** `negative` is what is said of a duration below 0. */
export function checkDuration(negative: string): Check {
  const check = readable(parseDuration, (time) => (time < 0 ? negative : undefined));
  return (text) => (text === '' ? undefined : check(text));
}

/** Memory that a task can have (SCHED-60). */
export const checkMemory: Check = readable(
  (text) => (text === '' ? 0 : parseSize(text)),
  (bytes) => (bytes !== 0 && bytes < 4 * 2 ** 20 ? `invalid memory value ${bytes}: Must be at least 4MiB` : undefined),
);

/** CPUs that a task can have (SCHED-60). */
export const checkCpus: Check = readable(
  (text) => (text === '' ? 0 : parseCpus(text)),
  (nano) => (nano !== 0 && nano < 1e6 ? `invalid cpu value ${nano / 1e9}: Must be at least 0.001` : undefined),
);

/** Ports in ingress mode need a virtual address (ALLOC-32). */
export function checkEndpoint(mode: string, ports: readonly PortConfig[]): string | undefined {
  return mode === 'dnsrr' && ports.some((port) => port.PublishMode !== 'host')
    ? "EndpointSpec: port published with ingress mode can't be used with dnsrr mode"
    : undefined;
}
