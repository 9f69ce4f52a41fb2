import { printYaml } from './print';
import type { YamlValue } from './values';
import { isList, isMap } from './values';

/** Formats a value as one line of flow YAML that is valid anywhere in a file. */
export function flowYaml(value: YamlValue): string {
  if (isList(value)) return `[${value.map(flowYaml).join(', ')}]`;
  if (isMap(value)) {
    const entries = Object.entries(value).map(([key, item]) => `${flowYaml(key)}: ${flowYaml(item)}`);
    return `{${entries.join(', ')}}`;
  }
  if (typeof value !== 'string') return String(value);
  const plain = printYaml(value).trimEnd();
  return /[\n,[\]{}#]|: /.test(value) || plain.includes('\n') ? JSON.stringify(value) : plain;
}

/** Quotes a string if needed, so that it is the same YAML scalar in flow and block style. */
export const scalar = (text: string): string =>
  /[,[\]{}#\n]|:(?: |$)|^[\s!&*|>'"%@`-]|\s$/.test(text) ? JSON.stringify(text) : text;

/** Formats a value for display: like `flowYaml`, but a one-line string isn't quoted. */
export function printedValue(value: YamlValue): string {
  return typeof value === 'string' && value !== '' && !value.includes('\n') ? value : flowYaml(value);
}
