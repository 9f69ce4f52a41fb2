import type { LoadedStack } from '../compose/load';
import type { Path, YamlValue } from '../yaml/values';
import type { ServiceChange } from './compare-stack';
import { formatValue } from './format-value';

/**
 * Formats a diff of the running services (`-`) and the files (`+`), with each field's line number. Empty if nothing
 * differs.
 */
export function diffText(changes: readonly ServiceChange[], { sources }: LoadedStack): string {
  if (changes.length === 0) return '';
  const place = (path: Path): string => {
    // A field that is missing from the files is located at its nearest parent.
    for (let length = path.length; length > 0; length--) {
      const part = path.slice(0, length);
      const source = sources.findLast(({ document }) => document.has(part));
      if (!source) continue;
      const { key, value } = source.document.locate(part);
      return `${source.name}:${source.document.position((key ?? value).start).line}`;
    }
    return sources[0]!.name;
  };
  const lines = [`--- what runs`, `+++ ${sources.map(({ name }) => name).join(' ')}`];
  for (const { service, change, fields } of changes) {
    const path = ['services', service];
    if (change === 'create') lines.push(`${place(path)}: ${path.join('.')}`, '+ the service, which doesn’t run');
    if (change === 'remove')
      lines.push(`${place(path)}: ${path.join('.')}`, '- the service, which the file doesn’t have');
    for (const [at, values] of Map.groupBy(fields, ({ path }) => path.join('.'))) {
      const full = [...path, ...values[0]!.path];
      const written = (value: YamlValue) => formatValue(values[0]!.path, value) || full.at(-1);
      lines.push(`${place(full)}: ${at === '' ? path.join('.') : `${path.join('.')}.${at}`}`);
      for (const { old } of values) if (old !== undefined) lines.push(`- ${written(old)}`);
      for (const { new: now } of values) if (now !== undefined) lines.push(`+ ${written(now)}`);
      if (values.every((field) => field.old === undefined && field.new === undefined)) {
        lines.push('- another order, or a value that no stack file can set');
      }
    }
  }
  return `${lines.join('\n')}\n`;
}
