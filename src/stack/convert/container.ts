import type { ConfigReference, ContainerSpec, HealthConfig, SecretReference } from '../../api';
import { canonicalIp } from '../../formats/ip-addresses';
import type { ComposeConfig, ComposeHealthcheck, ComposeService, ComposeUlimit } from '../compose/types';
import { hasUnknownPart } from '../compose/unknown';
import { convertMount } from './mounts';
import { scopedName, withStackLabel } from './namespace';

/** Converts a Compose service to a container spec (API-104). Throws Docker's errors. */
export function convertContainer(
  service: ComposeService,
  config: ComposeConfig,
  stack: string,
  secrets: readonly SecretReference[],
  configs: readonly ConfigReference[],
): ContainerSpec {
  const { add, drop } = capabilities(service.cap_add, service.cap_drop);
  return withoutUndefined<ContainerSpec>({
    Image: service.image,
    Labels: withStackLabel(stack, service.labels),
    Command: nonEmptyList(service.entrypoint),
    Args: nonEmptyList(service.command),
    Hostname: service.hostname,
    Env: nonEmptyList(environment(service.environment)),
    Dir: service.working_dir,
    User: service.user,
    Privileges: { CredentialSpec: credentials(service, stack, configs), SELinuxContext: null, NoNewPrivileges: false },
    Init: service.init,
    StopSignal: service.stop_signal,
    TTY: service.tty,
    OpenStdin: service.stdin_open,
    ReadOnly: service.read_only,
    Mounts: nonEmptyList((service.volumes ?? []).map((mount) => convertMount(mount, config.volumes, stack))),
    StopGracePeriod: service.stop_grace_period,
    Healthcheck: service.healthcheck && convertHealthcheck(service.healthcheck),
    Hosts: nonEmptyList(service.extra_hosts?.map((pair) => pair.replace(/^([^:]*):(.*)$/, '$2 $1'))),
    DNSConfig: convertDns(service),
    Secrets: nonEmptyList(secrets),
    Configs: nonEmptyList(configs),
    Isolation: service.isolation,
    Sysctls: service.sysctls && Object.keys(service.sysctls).length > 0 ? service.sysctls : undefined,
    CapabilityAdd: nonEmptyList(add),
    CapabilityDrop: nonEmptyList(drop),
    Ulimits: nonEmptyList(convertUlimits(service.ulimits)),
  });
}

export function withoutUndefined<T extends object>(object: { [K in keyof T]: T[K] | undefined }): T {
  const result: Partial<T> = {};
  for (const key in object) if (object[key] !== undefined) result[key] = object[key];
  return result as T;
}

export function nonEmptyList<T>(list: readonly T[] | undefined): readonly T[] | undefined {
  return list && list.length > 0 ? list : undefined;
}

function environment(variables: ComposeService['environment']): string[] {
  const pairs = Object.entries(variables ?? {});
  return pairs.map(([name, value]) => (value === null ? name : `${name}=${value}`)).sort(byBytes);
}

/** Compares strings like Go: by bytes, which is code point order. */
export function byBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Like Docker 29, leaves out each name server that isn't an IP address, and sends the others in their shortest form. */
function convertDns({ dns = [], dns_search: search = [] }: ComposeService): ContainerSpec['DNSConfig'] {
  if (dns.length + search.length === 0) return undefined;

  const servers = dns.flatMap((server) => (hasUnknownPart(server) ? server : (canonicalIp(server) ?? [])));
  return withoutUndefined({ Nameservers: nonEmptyList(servers), Search: nonEmptyList(search) });
}

function convertHealthcheck(check: ComposeHealthcheck): HealthConfig {
  if (check.disable) {
    if (check.test?.length) throw new Error("test and disable can't be set at the same time");
    return { Test: ['NONE'] };
  }
  return withoutUndefined<HealthConfig>({
    Test: nonEmptyList(check.test),
    Interval: check.interval || undefined,
    Timeout: check.timeout || undefined,
    Retries: check.retries || undefined,
    StartPeriod: check.start_period || undefined,
    StartInterval: check.start_interval || undefined,
  });
}

/** Normalizes capability names. An added capability is never also dropped, and ALL replaces the rest of its list. */
function capabilities(added: readonly string[] = [], dropped: readonly string[] = []) {
  const normal = (names: readonly string[]) => {
    const all = new Set(names.map(normalCapability));
    return all.has('ALL') ? new Set(['ALL']) : all;
  };
  const [add, drop] = [normal(added), normal(dropped)];
  const listed = (names: Iterable<string>) => [...names].filter((name) => name !== 'RESET').sort();
  return { add: listed(add), drop: listed([...drop].filter((name) => !add.has(name))) };
}

function normalCapability(name: string): string {
  const upper = name.trim().toUpperCase();
  return upper === 'ALL' || upper === 'RESET' || upper.startsWith('CAP_') ? upper : `CAP_${upper}`;
}

function convertUlimits(ulimits: Readonly<Record<string, ComposeUlimit>> = {}) {
  return Object.entries(ulimits)
    .map(([Name, { single, soft = 0, hard = 0 }]) => ({ Name, Soft: single ?? soft, Hard: single ?? hard }))
    .sort((a, b) => byBytes(a.Name, b.Name));
}

function credentials(service: ComposeService, stack: string, configs: readonly ConfigReference[]): object | null {
  const { config, file, registry } = service.credential_spec ?? {};
  const given = [config && '"Config"', file && '"File"', registry && '"Registry"'].filter(Boolean);
  if (given.length === 0) return null;
  if (given.length > 1) {
    const others = given.slice(0, -1).join(', ');
    const comma = given.length > 2 ? ',' : '';
    throw new Error(`invalid credential spec: cannot specify both ${others}${comma} and ${given.at(-1)}`);
  }
  if (!config) return { Config: '', File: file ?? '', Registry: registry ?? '' };
  const names = [config, scopedName(stack, config)];
  const found = names.map((name) => configs.find((reference) => reference.ConfigName === name)).find(Boolean);
  if (!found) {
    throw new Error(`invalid credential spec: spec specifies config ${config}, but no such config can be found`);
  }
  return { Config: found.ConfigID, File: '', Registry: '' };
}
