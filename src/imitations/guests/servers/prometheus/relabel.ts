import type { Labels } from './promql';
import { anchoredPattern, expandGroups } from './promql';

/** A step of `relabel_configs`. */
export interface Relabel {
  readonly source_labels?: readonly string[];
  readonly separator?: string;
  readonly regex?: string | number;
  readonly target_label?: string;
  readonly replacement?: string | number;
  readonly action?: string;
}

/** Applies relabeling steps to a target's labels. Returns undefined if a step drops the target. */
export function relabelled(first: Labels, steps: readonly Relabel[]): Labels | undefined {
  let labels = first;
  for (const step of steps) {
    const { source_labels = [], separator = ';', target_label = '', action = 'replace' } = step;
    const pattern = anchoredPattern(String(step.regex ?? '(.*)'));
    const replacement = String(step.replacement ?? '$1');
    const value = source_labels.map((name) => labels[name] ?? '').join(separator);
    const found = pattern.find(value);
    const names = Object.entries(labels);
    switch (action.toLowerCase()) {
      case 'replace':
        if (found) labels = { ...labels, [expandGroups(target_label, found)]: expandGroups(replacement, found) };
        break;
      case 'keep':
        if (!found) return undefined;
        break;
      case 'drop':
        if (found) return undefined;
        break;
      case 'lowercase':
        labels = { ...labels, [target_label]: value.toLowerCase() };
        break;
      case 'uppercase':
        labels = { ...labels, [target_label]: value.toUpperCase() };
        break;
      case 'labelmap': {
        const copies = names.flatMap(([name, text]) => {
          const match = pattern.find(name);
          return match ? [[expandGroups(replacement, match), text] as const] : [];
        });
        labels = { ...labels, ...Object.fromEntries(copies) };
        break;
      }
      case 'labeldrop':
        labels = Object.fromEntries(names.filter(([name]) => !pattern.test(name)));
        break;
      case 'labelkeep':
        labels = Object.fromEntries(names.filter(([name]) => pattern.test(name)));
        break;
    }
    labels = Object.fromEntries(Object.entries(labels).filter(([, text]) => text !== ''));
  }
  return labels;
}
