// Reads the hosts that a file of Prometheus scrapes. Promtail and VictoriaMetrics have the same keys.
import type { YAMLMap } from 'yaml';
import { isMap, isScalar, isSeq, parseDocument } from 'yaml';

export interface ScrapeTarget {
  readonly host: string;
  readonly port: number | undefined;
  /** A `static` target is one address. For a `dns` name, Prometheus scrapes each address that the name has. */
  readonly kind: 'static' | 'dns';
  /** The position in the text. */
  readonly offset: number;
}

const hostAndPort = /^([\w.-]+)(?::(\d+))?$/;

function mapsAt(map: YAMLMap, key: string): YAMLMap[] {
  const list = map.get(key, true);
  return isSeq(list) ? list.items.filter((item) => isMap(item)) : [];
}

function targetsAt(map: YAMLMap, key: string, kind: ScrapeTarget['kind'], usualPort?: number): ScrapeTarget[] {
  const list = map.get(key, true);
  return (isSeq(list) ? list.items : []).flatMap((item) => {
    if (!isScalar(item)) return [];

    const [, host, port] = hostAndPort.exec(String(item.value)) ?? [];
    return host ? { host, port: Number(port) || usualPort, kind, offset: item.range?.[0] ?? 0 } : [];
  });
}

/** Returns true if a job's rules send its requests elsewhere, as for the blackbox exporter. */
const replacesAddress = (job: YAMLMap): boolean =>
  mapsAt(job, 'relabel_configs').some((rule) => rule.get('target_label') === '__address__');

export function readScrapeTargets(text: string): ScrapeTarget[] {
  if (!text.includes('scrape_configs')) return [];

  const { contents } = parseDocument(text, { logLevel: 'silent' });
  const jobs = isMap(contents) ? mapsAt(contents, 'scrape_configs') : [];

  return jobs.flatMap((job) => {
    if (replacesAddress(job)) return [];

    // The default type is SRV, which Docker's DNS server doesn't answer for a service.
    const lookups = mapsAt(job, 'dns_sd_configs').filter((group) => String(group.get('type')).toUpperCase() === 'A');
    return [
      ...mapsAt(job, 'static_configs').flatMap((group) => targetsAt(group, 'targets', 'static')),
      ...lookups.flatMap((group) => targetsAt(group, 'names', 'dns', Number(group.get('port')) || undefined)),
    ];
  });
}
