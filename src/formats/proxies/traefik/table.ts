// Traefik's settings with their kinds, for every release of versions 2 and 3. `scripts/traefik-settings.mjs` writes the data.

import { compareNatural } from '../../natural';
import type { ReleaseSpan } from '../releases';
import { isInSpan } from '../releases';
import data from './settings.json';

/** `static` has the flags, the variables and `traefik.yml`. `routes` has the files of the file provider. */
export type TraefikPart = 'static' | 'labels' | 'routes';

export type SettingKind =
  | 'text'
  | 'boolean'
  | 'integer'
  | 'number'
  | 'duration'
  | 'list'
  /** A group needs at least one field. A switch is a group that may stand alone, as in `tls=true`. */
  | 'group'
  | 'switch'
  /** The next part of the key is a name that the user chooses, or the index of an item. */
  | 'names'
  | 'items'
  /** Traefik accepts anything below this key, as for a plugin. */
  | 'any'
  /** Traefik checks the names below this key, and drops the values. */
  | 'ignored';

/** A setting's kinds with their spans, as in `text -3.0.0, duration 3.0.0-`. A group has them under `.`. */
type Entry = string | { readonly [name: string]: Entry };

export interface Span extends ReleaseSpan {
  readonly kind: SettingKind;
}

export class TraefikSetting {
  readonly spans: readonly Span[];
  readonly #entry: Entry;
  #fields: ReadonlyMap<string, TraefikSetting> | undefined;

  constructor(
    /** The name as Traefik's reference spells it, or `*` for a name that the user chooses. */
    readonly name: string,
    entry: Entry,
  ) {
    const spans = typeof entry === 'string' ? entry : String(entry['.']);
    this.#entry = entry;
    this.spans = spans.split(', ').map((span) => {
      const [kind, from = '', before = ''] = span.split(/[ -]/);
      return { kind: kind as SettingKind, from, before };
    });
  }

  /** The fields of all releases, by lower-case name. */
  get fields(): ReadonlyMap<string, TraefikSetting> {
    this.#fields ??= new Map(
      Object.entries(typeof this.#entry === 'string' ? {} : this.#entry)
        .filter(([name]) => name !== '.')
        .map(([name, entry]) => [name.toLowerCase(), new TraefikSetting(name, entry)]),
    );
    return this.#fields;
  }

  /** Returns the field that a part of a key names. Traefik ignores case. */
  field(part: string): TraefikSetting | undefined {
    return this.fields.get('*') ?? this.fields.get(part.toLowerCase());
  }

  /** Returns the setting at a dotted path below this one. */
  at(path: string): TraefikSetting | undefined {
    let setting: TraefikSetting | undefined = this;
    for (const { text } of partsOfKey(path)) setting = setting?.field(text);
    return setting;
  }

  /** Returns the setting's kind in a release, or all its kinds without a release. */
  kindsIn(release: string | undefined): SettingKind[] {
    return this.spans.filter((span) => release === undefined || isInSpan(release, span)).map(({ kind }) => kind);
  }

  /** Returns the fields that have an effect in a release, or in any release. */
  fieldsIn(release: string | undefined): TraefikSetting[] {
    return [...this.fields.values()].filter((field) => field.kindsIn(release).some((kind) => kind !== 'ignored'));
  }
}

export const traefikSettings: Readonly<Record<TraefikPart, TraefikSetting>> = {
  static: new TraefikSetting('', data.static),
  labels: new TraefikSetting('traefik', data.labels),
  routes: new TraefikSetting('', data.routes),
};

export interface KeyPart {
  readonly text: string;
  readonly offset: number;
}

const keyPart = /\[[^.\]]*\](?=\.|$)|[^.]+?(?=\[[^.\]]*\](?:\.|$))|[^.]+/g;

/** Splits a key at its dots, and before an index: `domains[0].main` has three parts. */
export const partsOfKey = (key: string): KeyPart[] =>
  [...key.matchAll(keyPart)].map(({ 0: text, index: offset }) => ({ text, offset }));

export interface TraefikVersion {
  /** The release of the table that is closest to the tag, or undefined if the tag doesn't name a version. */
  readonly release: string | undefined;
  /** False if the real program may have settings that the table lacks. */
  readonly isInTable: boolean;
  /** True if the real program is `release` or a later one. */
  readonly isAtLeast: boolean;
}

/** Returns the release for a tag's numbers, or for `latest`. A short tag means the newest release that starts like it. */
export function traefikVersionOf(tag: string | undefined): TraefikVersion {
  const releases = data.releases.split(' ');
  const newest = releases.at(-1);
  if (tag === 'latest') return { release: newest, isInTable: false, isAtLeast: true };

  const [major, minor, patch] = tag?.split('.') ?? [];
  if (major === undefined || Number(major) < 2) return { release: undefined, isInTable: false, isAtLeast: false };

  const last = releases.findLast((release) => release.startsWith(minor ? `${major}.${minor}.` : `${major}.`));
  if (last === undefined) return { release: newest, isInTable: false, isAtLeast: Number(major) > 2 };

  const release = patch ? `${major}.${minor}.${patch}` : last;
  const getsNewLines = !minor && last === newest;
  return { release, isInTable: !getsNewLines && compareNatural(release, last) <= 0, isAtLeast: true };
}
