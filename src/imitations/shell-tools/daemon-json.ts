import { scanJson } from '../../formats/json-scanner';

const names = (text: string): readonly string[] => text.split(/\s+/);

/** The options of `daemon.json` with their Go types, including those that only some engine versions have. */
const options: ReadonlyMap<string, string> = new Map(
  Object.entries({
    bool: `allow-direct-routing cri-containerd debug experimental icc init ip-forward ip-forward-no-drop ip-masq ip6tables iptables ipv6
      live-restore no-new-privileges raw-logs rootless selinux-enabled tls tlsverify userland-proxy`,
    int: 'max-concurrent-downloads max-concurrent-uploads max-download-attempts mtu network-control-plane-mtu shutdown-timeout',
    string: `bip bip6 bridge cgroup-parent containerd data-root default-runtime exec-root fixed-cidr fixed-cidr-v6 group init-path log-driver
      log-format log-level metrics-addr pidfile seccomp-profile storage-driver swarm-default-advertise-addr userns-remap`,
    '[]string': `authorization-plugins cdi-spec-dirs dns-opts dns-search exec-opts hosts insecure-registries labels node-generic-resources
      registry-mirrors storage-opts`,
    'map[string]string': 'log-opts',
    '': `add-runtime allow-nondistributable-artifacts api-cors-header authorization-plugin bridge-accept-fwmark builder cdi-spec-dir
      cluster-advertise cluster-store cluster-store-opts containerd-namespace containerd-plugins-namespace cpu-rt-period cpu-rt-runtime
      default-address-pool default-address-pools default-cgroupns-mode default-gateway default-gateway-v6 default-ipc-mode default-network-opt
      default-network-opts default-shm-size default-ulimit default-ulimits deprecated-key-path dns dns-opt exec-opt feature features
      firewall-backend graph host host-gateway-ip host-gateway-ips http-proxy https-proxy insecure-registry ip label log-opt min-api-version
      network-diagnostic-port no-proxy node-generic-resource nri-opts oom-score-adjust registry-mirror restart runtimes storage-opt tlscacert
      tlscert tlskey userland-proxy-path`,
  }).flatMap(([type, text]) => names(text).map((name) => [name, type] as const)),
);

/**
 * The `daemon.json` options whose value is an object with arbitrary keys. The keys of any other nested object are
 * validated as option names.
 */
const tables = names(
  'builder cluster-store-opts default-network-opts default-ulimits features log-opts nri-opts runtimes',
);

const kindOf = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;

const isTable = (value: unknown): value is object => value !== null && kindOf(value) === 'object';

const keysOf = (table: object): readonly string[] =>
  Object.entries(table).flatMap(([key, value]) => (isTable(value) && !tables.includes(key) ? keysOf(value) : key));

/** Returns the actual kind and the expected type if a value doesn't match a Go type, or undefined if it does. */
function misfit(value: unknown, type: string): readonly [kind: string, type: string] | undefined {
  if (value === null || type === '') return undefined;
  const wanted = { int: 'number', '[]string': 'array', 'map[string]string': 'object' }[type] ?? type;
  if (kindOf(value) !== wanted) return [kindOf(value), type];
  const members: unknown[] = typeof value === 'object' ? Object.values(value) : [];
  return members.map((member) => misfit(member, 'string')).find(Boolean);
}

/** Validates the text of a `daemon.json`. Returns the engine's error message, or undefined if it is valid. */
export function daemonJsonError(given: string): string | undefined {
  const text = given.trim() || '{}';
  let settings: unknown;
  try {
    settings = JSON.parse(text);
  } catch {
    const { trailing, end, message } = scanJson(text, false);
    if (trailing) return `invalid JSON: invalid character '${text.slice(end).trim()[0]}' after top-level value`;
    return `invalid JSON: ${message.replace('unexpected EOF', 'unexpected end of JSON input')}`;
  }
  if (settings === null) return undefined;
  const cannot = 'invalid JSON: json: cannot unmarshal';
  if (!isTable(settings)) return `${cannot} ${kindOf(settings)} into Go value of type map[string]interface {}`;
  const unknown = keysOf(settings).filter((key) => !options.has(key));
  if (unknown.length > 0) return `the following directives don't match any configuration option: ${unknown.join(', ')}`;
  for (const [key, value] of Object.entries(settings)) {
    const [kind, type] = misfit(value, options.get(key) ?? '') ?? [];
    if (kind) return `${cannot} ${kind} into Go struct field Config.${key} of type ${type}`;
  }
  return undefined;
}
