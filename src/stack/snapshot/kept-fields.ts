// A snapshot keeps a text only if a rule reads it. A field that this file doesn't name is hidden.
import { isLargeInteger } from '../../api/exact-integers';
import { isRecord, isStringArray } from '../../formats/collections';
import { hiddenValue, namesIn, withoutCredentials } from '../../formats/credentials';
import { imageFacts } from '../../simulation/daemon/images/facts';
import type { ClusterView } from '../checks';
import { keepOfCommand } from './kept-commands';
import type { KnownWords } from './kept-values';
import { keepOfLabel, keepOfOption, keepOfSetting } from './kept-values';
import { addMark } from './marks';

/** The fields that hold a name, an ID, a time, a state, an address or a path. */
const plainFields = new Set(
  `engine minApiVersion time nodeID container protocol ranges name digest source platforms
  ID Id Name NodeID ServiceID NetworkID ContainerID SecretID SecretName ConfigID ConfigName VolumeID Network Aliases
  Created CreatedAt UpdatedAt StartedAt CompletedAt Timestamp LastExecution State DesiredState Message Reachability
  Role Availability Hostname Architecture OS OperatingSystem KernelVersion ServerVersion EngineVersion TrustRoot
  Addr Addresses IP IPv4Address IPv6Address Subnet Gateway IPRange Range Hosts
  Scope Driver Type Kind Mode Protocol PublishMode Runtime Isolation Condition Order FailureAction PluginName
  Image Dir WorkingDir User Groups UID GID StopSignal CapabilityAdd CapabilityDrop
  Constraints SpreadDescriptor Source Target Mountpoint Consistency Propagation Subpath
  Group Sharing`.split(/\s+/),
);

/** The objects that hold only such texts. */
const plainObjects = /^(?:fingerprints|AuxiliaryAddresses|DNSConfig|Sysctls|Privileges|GenericResources|TmpfsOptions)$/;

const commandFields = /^(?:Command|Args|Entrypoint|Cmd|Test)$/;
const optionFields = /^(?:Options|DriverOpts)$/;
/** A stack file's constraint may ask for any label of a node. */
const comparableLabel = /^[\w.:/-]*$/;

type Owner = Readonly<Record<string, unknown>>;

const isTable = (value: unknown): value is Record<string, string> =>
  isRecord(value) && isStringArray(Object.values(value));

const wordsIn = (text: string): string[] => text.match(/[\p{L}\p{N}_.-]+/gu) ?? [];

/** Collects what a snapshot shows anyway, and what the catalogue says about its images. */
function listKnownWords(view: ClusterView): KnownWords {
  const { services = [], images = [] } = view;
  const names = [...namesIn(view)];
  const sites = services.flatMap(({ Spec }) =>
    [...JSON.stringify(Spec.Labels ?? {}).matchAll(/Host\(`([\w.-]+)`/g)].map(([, host = '']) => host),
  );

  const used = [
    ...services.map(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image),
    ...images.map(({ name }) => name),
  ];
  const usual = [...new Set(used)].flatMap((image) => {
    const { definition, software } = imageFacts(image);
    const { entrypoint = [], command = [], env = [], healthcheck } = definition ?? {};
    const texts = [...entrypoint, ...command, ...env, ...(healthcheck?.Test ?? []), ...(software.servers ?? [])];
    return texts.flatMap(wordsIn);
  });
  return new Set([...names, ...names.map((name) => name.slice(name.indexOf('_') + 1)), ...sites, ...usual]);
}

class FieldFilter {
  readonly #known: KnownWords;
  readonly #constraints: string;
  /** The hidden words of the object that is being copied. */
  #hidden = new Set<string>();

  constructor(view: ClusterView) {
    this.#known = listKnownWords(view);
    this.#constraints = JSON.stringify(
      view.services?.map(({ Spec }) => Spec.TaskTemplate.Placement?.Constraints) ?? [],
    );
  }

  copy(data: unknown): unknown {
    if (typeof data === 'string') return data === '' || isLargeInteger(data) ? data : hiddenValue;
    if (Array.isArray(data)) return data.map((item) => this.copy(item));
    if (!isRecord(data)) return data;

    // The engine's error may quote its task's spec, so the spec goes first.
    if ('DesiredState' in data) {
      this.#hidden = new Set();
      this.copy(data.Spec);
    }
    return Object.fromEntries(Object.keys(data).map((key) => [key, this.#copyField(data, key)]));
  }

  #copyField(owner: Owner, key: string): unknown {
    const value = owner[key];
    const known = this.#known;

    if (key === 'Err' && typeof value === 'string') return this.#copyError(value);
    if (key === 'Env' && isStringArray(value)) return value.map((variable) => this.#copyVariable(variable));
    if (commandFields.test(key) && isStringArray(value)) {
      const entrypoint = key === 'Args' || key === 'Cmd' ? (owner.Command ?? owner.Entrypoint) : undefined;
      // An image's entrypoint often only prepares for the program in its command.
      const before = isStringArray(entrypoint) && !entrypoint.at(-1)?.includes('entry') ? entrypoint : [];
      return keepOfCommand(value, before, known).map((shown, index) => this.#note(shown, value[index] ?? ''));
    }

    if (key === 'Labels' && isTable(value)) {
      const isOfNode = 'Availability' in owner || 'EngineVersion' in owner;
      const isCompared = (text: string) => isOfNode && (comparableLabel.test(text) || this.#constraints.includes(text));
      return this.#copyTable(value, (name, text) => (isCompared(text) ? text : keepOfLabel(name, text, known)));
    }
    if (optionFields.test(key) && isTable(value))
      return this.#copyTable(value, (name, text) => keepOfOption(name, text, known));

    const isPlain = typeof value === 'string' || isStringArray(value) ? plainFields.has(key) : plainObjects.test(key);
    return isPlain ? value : this.copy(value);
  }

  #copyVariable(variable: string): string {
    const [name = '', value] = variable.split(/=(.*)/s);
    // Without "=", only the first word is a name.
    const shown =
      value === undefined
        ? variable.replace(/^([\w.-]*[\s:]+).+/s, `$1${hiddenValue}`)
        : `${name}=${keepOfSetting(name, value, this.#known)}`;
    return this.#note(shown, variable);
  }

  #copyTable(table: Record<string, string>, keep: (name: string, text: string) => string): Record<string, string> {
    return Object.fromEntries(Object.entries(table).map(([name, text]) => [name, this.#note(keep(name, text), text)]));
  }

  #note(shown: string, text: string): string {
    if (shown === text) return text;

    const kept = new Set(wordsIn(shown));
    for (const word of wordsIn(text)) if (!kept.has(word)) this.#hidden.add(word);
    return addMark(shown, text);
  }

  /** The engine's own words stay. It puts those of a spec in quotes, or after an equals sign. */
  #copyError(error: string): string {
    return error.replace(/"[^"]*"|'[^']*'|=\S+|:\/\/\S+/g, (quoted) =>
      quoted.replace(/[\p{L}\p{N}_.-]+/gu, (word) => (this.#hidden.has(word) ? hiddenValue : word)),
    );
  }
}

/** The rule for credentials goes first, because a password may look like a port, a path or a service's name. */
export function keepReadTexts<View extends ClusterView>(view: View, shown = withoutCredentials(view)): View {
  return new FieldFilter(shown).copy(shown) as View;
}
