// Completion, hovers and definitions in Traefik's labels.

import { traefikLabelPrefix as prefix } from '../../formats/proxies/traefik/labels';
import { matcherNames } from '../../formats/proxies/traefik/rules';
import type { TraefikSetting } from '../../formats/proxies/traefik/table';
import { partsOfKey, traefikSettings } from '../../formats/proxies/traefik/table';
import type { Message, TextRange } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { valuesOfKind } from '../proxies/traefik-messages';
import type { TraefikName, TraefikProject } from '../proxies/traefik-names';
import { noteOnLabel } from '../proxies/traefik-notes';
import { namesInSection, readersOf } from '../proxies/traefik-setup';
import type { Proposal } from './completion';
import { cursorAt } from './cursor';
import type { Hover } from './hover';

/** The label at the cursor, as far as it stands before the cursor. */
export interface LabelCursor {
  /** The service, or nothing in a block that services share through an anchor. */
  readonly service: string;
  readonly isOfContainers: boolean;
  readonly key: string;
  /** The value before the cursor, or undefined if the cursor is in the key. */
  readonly value: string | undefined;
  /** The text between a key and its value. */
  readonly separator: '=' | ': ';
}

/** Returns the label at an offset, if that may be one of Traefik's. */
export function traefikLabelAt(text: string, offset: number): LabelCursor | undefined {
  const cursor = cursorAt(text, offset);
  const at = cursor?.keys.findLastIndex((key) => key === 'labels' || /^x-.*labels$/.test(key)) ?? -1;
  if (!cursor || at < 0) return undefined;

  const { keys, typed, isItem } = cursor;
  const isOfService = keys[0] === 'services';
  if (!isOfService && !keys[0]?.startsWith('x-')) return undefined;

  const [ownKey] = keys.slice(at + 1);
  const [key = '', value] = ownKey === undefined ? typed.split(/=(.*)/s) : [ownKey, typed];
  if (!key.startsWith(prefix) && (value !== undefined || !prefix.startsWith(key))) return undefined;

  const service = isOfService ? (keys[1] ?? '') : '';
  return { service, isOfContainers: isOfService && at === 2, key, value, separator: isItem ? '=' : ': ' };
}

/** Returns the settings on the way to a label's key, or undefined if the table lacks the key. */
function settingsOn(key: string): TraefikSetting[] | undefined {
  const way = [traefikSettings.labels];
  for (const { text } of partsOfKey(key.slice(prefix.length))) {
    const field = way.at(-1)?.field(text);
    if (!field) return undefined;
    way.push(field);
  }
  return way;
}

const namesOn = (way: readonly TraefikSetting[]): string[] => way.slice(1).map(({ name }) => name.toLowerCase());

type Choice = Omit<Proposal, 'range'>;

/** The label at the cursor with all that its service can refer to. */
class LabelContext {
  readonly #setups: TraefikProject['setups'];
  readonly #release: string | undefined;
  readonly #provider: TraefikName['provider'];

  constructor(
    private readonly label: LabelCursor,
    private readonly view: StackView,
    private readonly project: TraefikProject,
  ) {
    this.#setups = readersOf(view, view.config.services[label.service] ?? {}, project.setups).setups;
    this.#release = this.#setups[0]?.release;
    this.#provider = label.isOfContainers || this.#release?.startsWith('2.') ? 'docker' : 'swarm';
  }

  /** Returns the words that may follow a part of a key, which ends with a dot. `hasRest` is true if more follows. */
  keysAfter(start: string, hasRest: boolean): Choice[] {
    const way = settingsOn(start);
    const group = way?.at(-1);
    if (!way || !group) return [];
    if (group.fields.has('*')) return this.#ownNames(namesOn(way).join('.'), hasRest);

    return group.fieldsIn(this.#release).flatMap((field): Choice[] => {
      const label = field.name.toLowerCase();
      const detail = noteOnLabel([...namesOn(way), label]);
      // Only Traefik itself fills in the models.
      return detail && label !== 'models' ? this.#keyChoice(field, detail, hasRest) : [];
    });
  }

  #keyChoice(field: TraefikSetting, detail: Message, hasRest: boolean): Choice[] {
    const label = field.name.toLowerCase();
    const kind = field.kindsIn(this.#release).at(-1);
    if (hasRest) return [{ label, kind: 'key', detail }];

    const alone: Choice = { label, kind: 'key', detail, insert: label + this.label.separator, opensNext: true };
    if (field.fields.size === 0) return [alone];

    const next = kind === 'items' ? `${label}[0].` : `${label}.`;
    const group: Choice = { ...alone, label: next, insert: next };
    return kind === 'switch' ? [alone, group] : [group];
  }

  /** Returns the names for a new label: those that the service has used, then its own, then those of other services. */
  #ownNames(section: string, hasRest: boolean): Choice[] {
    const { service } = this.label;
    const [protocol = '', ...below] = section.split('.');
    if (below.length !== 1 || protocol === 'tls') return [];

    const inLabels = this.project.names.filter((found) => found.provider !== 'file' && found.section === section);
    const isOwn = (found: TraefikName) => found.service === service && this.view.loaded.sources[0]?.name === found.file;
    const choices = [
      ...inLabels.filter(isOwn).map((found) => [found.name, placeOf(found)] as const),
      ...(service ? [[service, say('the name of this service')] as const] : []),
      ...inLabels.map((found) => [found.name, placeOf(found)] as const),
    ];
    return distinct(
      choices.map(([label, detail]) => ({
        label,
        kind: 'label',
        detail,
        ...(!hasRest && { insert: `${label}.`, opensNext: true }),
      })),
    );
  }

  values(): Choice[] {
    const way = settingsOn(this.label.key);
    if (!way) return [];

    const key = namesOn(way).join('.');
    const section = sectionNamedBy(key);
    if (section) return this.#references(section);
    if (key.endsWith('.*.entrypoints')) return this.#staticNames('entrypoints');
    if (key.endsWith('resolver')) return this.#staticNames('certificatesresolvers');
    if (key.endsWith('.network')) return this.#networks();
    if (key.endsWith('.rule')) return this.#matchers(key.startsWith('tcp') ? 'tcp' : 'http');

    const kind = way.at(-1)?.kindsIn(this.#release).at(-1);
    if (kind !== 'boolean' && kind !== 'switch') return [];

    // A label's value is a text, so a mapping needs quotes around it.
    const quote = this.label.separator === '=' || this.label.value !== '' ? '' : '"';
    return ['true', 'false'].map((label) => ({
      label,
      kind: 'label',
      detail: say('{0}', ''),
      insert: quote + label + quote,
    }));
  }

  #references(section: string): Choice[] {
    const defined = this.project.names.filter((found) => found.section === section);
    const choices = defined.map((found): Choice => {
      const label = found.provider === this.#provider ? found.name : `${found.name}@${found.provider}`;
      return { label, kind: 'label', detail: placeOf(found) };
    });
    const own = section === 'http.services' ? ['api@internal', 'noop@internal', 'ping@internal'] : [];
    return distinct([
      ...choices,
      ...own.map((label): Choice => ({ label, kind: 'label', detail: say('built into Traefik') })),
    ]);
  }

  #staticNames(section: string): Choice[] {
    const choices = this.#setups.flatMap(({ settings, traefik }) =>
      namesInSection(settings, section).map(
        (label): Choice => ({ label, kind: 'label', detail: say('in the settings of {0}', traefik.name) }),
      ),
    );
    return distinct(choices);
  }

  /** Returns the service's networks by their full names, those that it shares with Traefik first. */
  #networks(): Choice[] {
    const service = this.view.config.services[this.label.service];
    const keys = service ? this.view.networksOf(service) : Object.keys(this.view.config.networks);
    const isShared = (key: string) => this.#setups.some(({ traefik }) => traefik.isOn(key));
    return keys
      .toSorted((a, b) => Number(isShared(b)) - Number(isShared(a)))
      .map((key) => ({
        label: this.view.networkName(key) ?? key,
        kind: 'network',
        detail: isShared(key) ? say('shared with Traefik') : say('a network of this service'),
      }));
  }

  #matchers(protocol: 'http' | 'tcp'): Choice[] {
    if (!matcherPlace.test(this.label.value ?? '')) return [];
    const names = matcherNames(protocol, this.#release?.startsWith('2.') ? 'v2' : 'v3');
    return names.map((label) => ({ label, kind: 'label', detail: say('a matcher of Traefik'), insert: `${label}(\`` }));
  }

  /** Returns the definitions of a name in the label's value, such as `auth@file`. */
  definitionsOf(reference: string): TraefikName[] {
    const section = sectionNamedBy(namesOn(settingsOn(this.label.key) ?? []).join('.'));
    const [name, provider] = reference.split('@');
    const isInFile = provider === 'file';
    return this.project.names.filter(
      (found) => found.section === section && found.name === name && (found.provider === 'file') === isInFile,
    );
  }
}

const matcherPlace = /(?:^|&&|\|\||(?<!\w)\(|!)\s*\w*$/;

const distinct = (choices: readonly Choice[]): Choice[] =>
  choices.filter(({ label }, at) => choices.findIndex((other) => other.label === label) === at);

function placeOf({ file, service }: TraefikName): Message {
  const name = decodeURIComponent(
    file
      .replace(/%(?![\da-f]{2})/gi, '%25')
      .split(/[\\/]/)
      .slice(-2)
      .join('/'),
  );
  return service === undefined ? say('defined in {0}', name) : say('defined by {0} in {1}', service, name);
}

/** Returns the section whose names a label's value refers to. `key` has a `*` for the user's name. */
function sectionNamedBy(key: string): string | undefined {
  const [protocol] = key.split('.');
  if (/\.(?:\*|chain)\.middlewares$/.test(key)) return `${protocol}.middlewares`;
  if (/\.(?:\*|errors)\.service$/.test(key)) return `${protocol}.services`;
  if (key.endsWith('.serverstransport')) return `${protocol}.serverstransports`;
  return key.endsWith('.tls.options') ? 'tls.options' : undefined;
}

/** Returns the range of the word around an offset. `sign` matches one of its characters. */
function wordAround(text: string, offset: number, sign: RegExp): TextRange {
  let start = offset;
  let end = offset;
  while (sign.test(text[start - 1] ?? '')) start--;
  while (sign.test(text[end] ?? '')) end++;
  return { start, end };
}

const inKeyPart = /[\w-]/;
const inName = /[\w@.-]/;

export function completeTraefikLabel(
  text: string,
  offset: number,
  view: StackView,
  project: TraefikProject,
): Proposal[] {
  const label = traefikLabelAt(text, offset);
  if (!label) return [];

  const context = new LabelContext(label, view, project);
  const { start, end } = wordAround(text, offset, label.value === undefined ? inKeyPart : inName);
  const ranged = (choices: readonly Choice[]) => choices.map((choice) => ({ ...choice, range: { start, end } }));
  if (label.value !== undefined) return ranged(context.values());

  const hasRest = /[.=:[]/.test(text[end] ?? '');
  if (label.key.startsWith(prefix)) return ranged(context.keysAfter(label.key.replace(/[^.]*$/, ''), hasRest));

  const detail = say('a label for Traefik');
  return hasRest ? [] : ranged([{ label: prefix, kind: 'key', detail, opensNext: true }]);
}

/** Explains the part of a label's key at an offset. */
export function hoverTraefikLabel(text: string, offset: number): Hover | undefined {
  const range = wordAround(text, offset, inKeyPart);
  const label = traefikLabelAt(text, range.end);
  const way = label && label.value === undefined ? settingsOn(label.key) : undefined;
  const setting = way?.at(-1);
  const note = way && noteOnLabel(namesOn(way));
  if (!setting || !note) return undefined;

  const [first] = setting.spans;
  const last = setting.spans.at(-1);
  const values = last && valuesOfKind[last.kind];
  const lines = [note];
  if (values) lines.push(say('The value of "{0}" is {1}.', setting.name, [values]));
  if (first?.from) lines.push(say('It came with Traefik {0}.', first.from));
  if (last?.before) lines.push(say('Traefik {0} removed it.', last.before));
  return { range, lines };
}

/** Returns the definitions of the middleware, service, transport or TLS options that a label names at an offset. */
export function traefikDefinitions(
  text: string,
  offset: number,
  view: StackView,
  project: TraefikProject,
): TraefikName[] {
  const { start, end } = wordAround(text, offset, inName);
  const label = traefikLabelAt(text, end);
  if (label?.value === undefined) return [];
  return new LabelContext(label, view, project).definitionsOf(text.slice(start, end));
}
