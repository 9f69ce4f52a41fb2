import type { EnginePlugin } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { familiarName, parseReference } from '../../../formats/reference';
import type { Random } from '../../runtime';
import type { EventLog } from '../events/event-log';
import type { PluginConfig, PluginDevice, PluginMount } from './plugin-config';

/** An installed plugin, as `GET /plugins` shows it. */
export interface ManagedPlugin {
  readonly Id: string;
  readonly Name: string;
  readonly Enabled: boolean;
  readonly Settings: {
    readonly Mounts: readonly PluginMount[];
    readonly Env: readonly string[];
    readonly Args: readonly string[];
    readonly Devices: readonly PluginDevice[];
  };
  readonly PluginReference: string;
  readonly Config: PluginConfig;
}

const conflict = (message: string) => new DaemonError('conflict', message);
const settableFields = { env: 'value', mount: 'source', device: 'path', args: 'value' } as const;
const kinds: Readonly<Record<string, string>> = { volumedriver: 'Volume', networkdriver: 'Network', logdriver: 'Log' };

export class PluginStore {
  #plugins: readonly ManagedPlugin[] = [];

  constructor(
    private readonly random: Random,
    private readonly events: EventLog,
    /** Called when the set of enabled plugins changes. */
    private readonly changed: () => void,
  ) {}

  get state(): readonly ManagedPlugin[] {
    return this.#plugins;
  }

  restore(plugins: readonly ManagedPlugin[]): void {
    this.#plugins = plugins;
  }

  /** The drivers of the enabled plugins, for the node's description. */
  get drivers(): readonly EnginePlugin[] {
    return this.#plugins.flatMap(({ Enabled, Name, Config }) =>
      Enabled
        ? (Config.Interface.Types ?? []).flatMap((type) => {
            const [, kind = ''] = /^docker\.(\w+)\//.exec(type) ?? [];
            return kind === '' ? [] : [{ Type: kinds[kind] ?? kind, Name }];
          })
        : [],
    );
  }

  /** Finds a plugin by name, ID or ID prefix. Throws 404, or 400 for an ambiguous prefix. */
  get(term: string): ManagedPlugin {
    const named = this.#plugins.find(({ Id, Name }) => Id === term || Name === nameOf(term));
    if (named) return named;
    const found = this.#plugins.filter(({ Id }) => Id.startsWith(term));
    if (found.length > 1) throw new DaemonError('invalid', `multiple plugins found for "${term}"`);
    if (!found[0]) throw new DaemonError('not found', `plugin "${term}" not found`);
    return found[0];
  }

  /** Throws 409 if a plugin already has the name. */
  checkName(name: string): void {
    if (this.#plugins.some(({ Name }) => Name === name)) throw conflict(`plugin ${name} already exists`);
  }

  add(Name: string, PluginReference: string, Config: PluginConfig): ManagedPlugin {
    this.checkName(Name);
    const plugin = {
      Id: this.random.newHexId('plugin'),
      Name,
      Enabled: false,
      ...configAndSettings(Config),
      PluginReference,
    };
    this.#plugins = [...this.#plugins, plugin];
    return plugin;
  }

  upgrade(plugin: ManagedPlugin, PluginReference: string, Config: PluginConfig): void {
    this.#put(plugin, { ...configAndSettings(Config), PluginReference });
  }

  enable(term: string): void {
    const plugin = this.get(term);
    if (plugin.Enabled) throw conflict(`plugin already enabled: plugin ${plugin.Name} is enabled`);
    this.#setEnabled(plugin, term, true);
  }

  disable(term: string): void {
    const plugin = this.get(term);
    if (!plugin.Enabled) throw conflict(`plugin is already disabled: plugin ${plugin.Name} found but disabled`);
    this.#setEnabled(plugin, term, false);
  }

  remove(term: string, force: boolean): void {
    const plugin = this.get(term);
    if (plugin.Enabled && !force) throw conflict(`plugin ${plugin.Name} is enabled`);
    this.#plugins = this.#plugins.filter((other) => other !== plugin);
    if (plugin.Enabled) this.changed();
    this.emitEvent('remove', plugin.Id, term);
  }

  /** Applies settings of the form `NAME[.FIELD]=VALUE`: variables, mount sources, device paths and arguments. */
  set(term: string, settings: readonly string[]): void {
    const plugin = this.get(term);
    if (plugin.Enabled)
      throw new DaemonError('system', 'cannot set on an active plugin, disable plugin before setting');
    let { Settings } = plugin;
    for (const text of settings) Settings = withSetting(Settings, withAssumed(plugin, text), text);
    this.#put(plugin, { Settings });
  }

  emitEvent(action: string, id: string, name: string): void {
    this.events.emit('plugin', action, id, { name });
  }

  #setEnabled(plugin: ManagedPlugin, term: string, Enabled: boolean): void {
    this.#put(plugin, { Enabled });
    this.changed();
    this.emitEvent(Enabled ? 'enable' : 'disable', plugin.Id, term);
  }

  #put(plugin: ManagedPlugin, change: Partial<ManagedPlugin>): void {
    this.#plugins = this.#plugins.map((installed) => (installed === plugin ? { ...installed, ...change } : installed));
  }
}

function nameOf(term: string): string | undefined {
  try {
    return familiarName(parseReference(term));
  } catch {
    return undefined;
  }
}

function configAndSettings(Config: PluginConfig): Pick<ManagedPlugin, 'Config' | 'Settings'> {
  const variables = (Config.Env ?? []).flatMap(({ Name, Value }) =>
    typeof Value === 'string' ? [`${Name}=${Value}`] : [],
  );
  const { Mounts, Linux, Args } = Config;
  return {
    Config,
    Settings: { Mounts: Mounts ?? [], Env: variables, Args: Args.Value ?? [], Devices: Linux.Devices ?? [] },
  };
}

/**
 * Adds the variable that a setting names to a plugin's configuration. The variables of a plugin from a registry are
 * unknown, so any variable is accepted.
 */
function withAssumed({ Config, PluginReference }: ManagedPlugin, text: string): PluginConfig {
  const Name = /^[A-Z][A-Z\d_]*(?==)/.exec(text)?.[0];
  if (!PluginReference || Name === undefined) return Config;
  return { ...Config, Env: [...(Config.Env ?? []), { Description: '', Name, Settable: ['value'] }] };
}

function withSetting(
  settings: ManagedPlugin['Settings'],
  config: PluginConfig,
  text: string,
): ManagedPlugin['Settings'] {
  const fault = (message: string) => new DaemonError('system', message);
  const [whole = '', value = ''] = text.split(/=(.*)/s);
  if (whole === '') throw fault('invalid format, must be <name>[.<field>][=<value>]');
  const dot = whole.lastIndexOf('.');
  const [name, field] = dot > 0 ? [whole.slice(0, dot), whole.slice(dot + 1)] : [whole, ''];
  const check = (kind: keyof typeof settableFields, allowed: readonly string[] | null) => {
    if (field === '' && (allowed?.length ?? 0) > 1) throw fault('multiple fields are settable, one must be specified');
    const chosen = field || allowed?.[0];
    if (chosen !== settableFields[kind] || !allowed?.includes(chosen))
      throw fault(`${JSON.stringify(chosen === undefined ? name : `${name}.${chosen}`)} is not settable`);
  };
  const named = (setting: { readonly Name: string }) => setting.Name === name;
  const variable = config.Env?.find(named);
  if (variable) {
    check('env', variable.Settable);
    const rest = settings.Env.filter((pair) => !pair.startsWith(`${name}=`));
    return { ...settings, Env: [...rest, `${name}=${value}`] };
  }
  const mount = config.Mounts?.find(named);
  if (mount) {
    check('mount', mount.Settable);
    return {
      ...settings,
      Mounts: settings.Mounts.map((entry) => (named(entry) ? { ...entry, Source: value } : entry)),
    };
  }
  const device = config.Linux.Devices?.find(named);
  if (device) {
    check('device', device.Settable);
    return {
      ...settings,
      Devices: settings.Devices.map((entry) => (named(entry) ? { ...entry, Path: value } : entry)),
    };
  }
  if (config.Args.Name === name) {
    check('args', config.Args.Settable);
    return { ...settings, Args: value.split(' ') };
  }
  throw fault(`setting ${JSON.stringify(name)} not found in the plugin configuration`);
}
