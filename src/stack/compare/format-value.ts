import { printedValue } from '../yaml/flow';
import type { Path, YamlValue } from '../yaml/values';
import { isMap } from '../yaml/values';

/**
 * Formats a service's value in short notation: `512M`, `1m`, `8080:80`. Empty for a key without a value, such as a
 * network.
 */
export const formatValue = (path: Path, value: YamlValue): string =>
  value === null ? '' : printedValue(shortForm(path.join('.'), value));

function shortForm(path: string, value: YamlValue): YamlValue {
  if (/^(deploy\.resources\.\w+\.memory|volumes\.tmpfs\.size)$/.test(path)) return formatFileSize(Number(value));
  if (/^(secrets|configs)\.mode$/.test(path)) return `0${Number(value).toString(8)}`;
  if (typeof value === 'string' && /^(stop_grace_period|healthcheck\.|deploy\.\w+_(config|policy)\.)/.test(path))
    return value.replace(/(?<=\dm)0s$/, '').replace(/(?<=\dh)0m$/, '');
  if (!isMap(value)) return value;
  const keys = Object.keys(value).sort().join();
  if (path === 'ports' && /^(protocol,)?published,target$/.test(keys))
    return `${value.published}:${value.target}${value.protocol ? `/${value.protocol}` : ''}`;
  if (path === 'volumes' && /^(read_only,)?source,target,type$/.test(keys))
    return `${value.source}:${value.target}${value.read_only ? ':ro' : ''}`;
  if (keys === 'source') return value.source!;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, shortForm(`${path}.${key}`, item)]));
}

/** Formats bytes in the largest unit that is exact with at most two decimals. */
export function formatFileSize(bytes: number): string {
  for (const [at, unit] of ['G', 'M', 'K'].entries()) {
    const size = 1024 ** (3 - at);
    const amount = Number((bytes / size).toFixed(2));
    if (amount >= 1 && Math.floor(amount * size) === bytes) return `${amount}${unit}`;
  }
  return String(bytes);
}
