// Turns the hidden values of an exported stack into required variables.
import { hiddenValue } from '../../formats/credentials';
import type { ComposeConfig } from '../compose/types';
import { findHiddenParts, hiddenPart } from '../snapshot/marks';
import { mapHiddenTexts } from '../snapshot/paired-texts';

const numbered = /\(hidden\)\uE000\d+\uE000/;
const placeholders = new RegExp(`${numbered.source}|${hiddenPart.source}`, 'g');

/** Gives each hidden part a number, so that equal ones can be told from different ones, and keeps their values. */
export class HiddenParts {
  readonly #placeholders = new Map<string, string>();
  readonly #values = new Map<string, string>();

  /** Copies data, with a placeholder for each part that `shown` hides. */
  number<Data>(data: Data, shown: unknown): Data {
    return mapHiddenTexts(data, shown, (text, kept, key) => {
      if (text.includes(hiddenValue)) return kept;

      const name = key === 'Env' ? text.slice(0, text.indexOf('=') + 1) : '';
      const { open, hidden } = findHiddenParts(kept, text) ?? { open: [name, ''], hidden: [text.slice(name.length)] };
      return open.map((part, index) => part + this.#placeholderFor(hidden[index])).join('');
    });
  }

  valueFor(placeholder: string): string | undefined {
    return this.#values.get(placeholder);
  }

  #placeholderFor(value = ''): string {
    if (value === '') return '';

    const placeholder = this.#placeholders.get(value) ?? `${hiddenValue}\uE000${this.#values.size}\uE000`;
    this.#placeholders.set(value, placeholder);
    this.#values.set(placeholder, value);
    return placeholder;
  }
}

export function mapStrings<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T;
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, change)) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapStrings(item, change)])) as T;
}

/** A shell sets these itself, so Docker would fill in a wrong value instead of asking. */
const ofShell = [
  'PATH',
  'HOME',
  'PWD',
  'OLDPWD',
  'USER',
  'USERNAME',
  'LOGNAME',
  'HOSTNAME',
  'SHELL',
  'LANG',
  'TERM',
  'TZ',
];

/** A variable's value gets that variable's name. Different values never share one. `variables` has their placeholders. */
export function withVariables(config: ComposeConfig): { config: ComposeConfig; variables: Map<string, string> } {
  const values = new Map<string, string>();
  const names = new Map<string, string>();

  function nameValue(value: string, stem: string, first = stem): string {
    const isTaken = (name: string) => ofShell.includes(name) || (values.get(name) ?? value) !== value;
    let name = first;
    for (let count = 2; isTaken(name); count++) name = `${stem}_${count}`;

    values.set(name, value);
    if (numbered.test(value) && !names.has(value)) names.set(value, name);
    return name;
  }

  const nameVariable = ([key, value]: [string, string | null]) => {
    if (value === null || value.match(placeholders)?.[0] !== value) return [key, value];
    return [key, `\${${nameValue(value, key.replace(/\W/g, '_').replace(/^\d/, '_$&'))}:?}`];
  };
  const services = Object.entries(config.services).map(([key, service]) => {
    const environment = Object.entries(service.environment ?? {}).map(nameVariable);
    return [key, service.environment ? { ...service, environment: Object.fromEntries(environment) } : service];
  });

  // Nothing tells whether two parts that a snapshot hides are equal.
  let count = 0;
  const namePart = (part: string) => {
    const value = numbered.test(part) ? part : `part ${count}`;
    return `\${${names.get(part) ?? nameValue(value, 'HIDDEN', `HIDDEN_${++count}`)}:?}`;
  };
  const named = { ...config, services: Object.fromEntries(services) };
  return { config: mapStrings(named, (text) => text.replace(placeholders, namePart)), variables: values };
}
