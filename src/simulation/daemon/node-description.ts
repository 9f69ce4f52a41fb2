import type { Architecture, EnginePlugin, GenericResource, Labels, NodeDescription, Profile } from '../../api';
import { kernelName } from '../../api';

const plugins: readonly EnginePlugin[] = [
  ...['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'].map((Name) => ({ Type: 'Network', Name })),
  { Type: 'Volume', Name: 'local' },
];

/** Caches the plugin list that all nodes with the same profile share. */
const pluginsOfProfile = new Map<Profile, readonly EnginePlugin[]>();

/** Returns the built-in drivers of an engine (SCHED-62). */
function pluginsOf(profile: Profile): readonly EnginePlugin[] {
  const known = pluginsOfProfile.get(profile);
  if (known) return known;
  const all = [...profile.logDrivers.map((Name) => ({ Type: 'Log', Name })), ...plugins];
  pluginsOfProfile.set(profile, all);
  return all;
}

/** Returns the node description that an engine sends to the managers (SCHED-61, SCHED-62). */
export function describeNode(options: {
  readonly profile: Profile;
  readonly hostname: string;
  readonly architecture: Architecture;
  readonly cpus: number;
  readonly memory: number;
  readonly labels: Labels;
  readonly genericResources?: readonly GenericResource[];
  readonly csiPlugins?: readonly string[];
  readonly plugins?: readonly EnginePlugin[];
}): NodeDescription {
  const csi = options.csiPlugins ?? [];
  return {
    Hostname: options.hostname,
    Platform: { Architecture: kernelName(options.architecture), OS: 'linux' },
    Resources: {
      NanoCPUs: options.cpus * 1_000_000_000,
      MemoryBytes: options.memory,
      ...(options.genericResources && options.genericResources.length > 0
        ? { GenericResources: options.genericResources }
        : {}),
    },
    Engine: {
      EngineVersion: options.profile.engineVersion,
      ...(Object.keys(options.labels).length > 0 ? { Labels: options.labels } : {}),
      Plugins: [
        ...csi.flatMap((Name) => [
          { Type: 'csicontroller', Name },
          { Type: 'csinode', Name },
        ]),
        ...(options.plugins ?? []),
        ...pluginsOf(options.profile),
      ].sort((a, b) => (a.Type + a.Name < b.Type + b.Name ? -1 : 1)),
    },
    ...(csi.length > 0 ? { CSIInfo: csi.map((PluginName) => ({ PluginName, NodeID: options.hostname })) } : {}),
  };
}
