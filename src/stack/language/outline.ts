import type { TextRange } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { entriesAt } from '../checks/stack-view';
import type { Path } from '../yaml/values';

export interface OutlineEntry {
  readonly name: string;
  readonly detail: string;
  readonly kind: 'section' | 'service' | 'object';
  readonly range: TextRange;
  readonly nameRange: TextRange;
  readonly children: readonly OutlineEntry[];
}

const sections = ['services', 'networks', 'volumes', 'secrets', 'configs'] as const;

export function outline(view: StackView): OutlineEntry[] {
  return sections.flatMap((section): OutlineEntry[] => {
    if (!view.has([section])) return [];
    const children = entriesAt(view, [section]).map(([name]): OutlineEntry => {
      const path = [section, name];
      const detail = section === 'services' ? (view.config.services[name]?.image ?? '') : '';
      return {
        name,
        detail,
        kind: section === 'services' ? 'service' : 'object',
        ...rangesOf(view, path),
        children: [],
      };
    });
    return [{ name: section, detail: '', kind: 'section', ...rangesOf(view, [section]), children }];
  });
}

function rangesOf(view: StackView, path: Path): Pick<OutlineEntry, 'range' | 'nameRange'> {
  const { key, value } = view.sourceOf(path).document.locate(path);
  const nameRange = key ?? value;
  // A YAML alias's value is located at its anchor, so the range covers only the key.
  const end = value.start >= nameRange.end ? value.end : nameRange.end;
  return { nameRange, range: { start: nameRange.start, end } };
}
