import type { StackSource } from '../compose/load';
import type { Path } from '../yaml/values';
import { isList, withBigints } from '../yaml/values';
import type { TextEdit } from './diagnostic';
import { entryBefore, itemBefore, replacementEdits } from './edits';
import type { StackView } from './stack-view';
import { valueAt } from './stack-view';

/** Returns the file that lists a service's networks, or else the last one that has the service. */
export function networksSource(view: StackView, name: string): StackSource {
  const path = ['services', name, 'networks'];
  return view.sourceOf(view.has(path) ? path : path.slice(0, -1));
}

/**
 * Returns edits of that file which add a network to a service. A service that listed no networks also stays on the
 * default network.
 */
export function joinNetworkEdits(view: StackView, name: string, network: string): TextEdit[] {
  const service: Path = ['services', name];
  const path = [...service, 'networks'];
  const { document, raw } = networksSource(view, name);
  const value = valueAt(raw, path);
  const [first] = Object.keys(value ?? {});

  if (first === undefined) {
    const list = `[default, ${network}]`;
    if (value !== undefined) return replacementEdits(document, path, list);

    const [firstKey = ''] = Object.keys(valueAt(raw, service) ?? {});
    return entryBefore(document, [...service, firstKey], `networks: ${list}`);
  }

  // Networks from an anchor are shared with other services, so this service gets its own.
  const { key, value: range } = document.locate(path);
  const written = document.text.slice(range.start, range.end);
  const isAlias = written.startsWith('*');
  const isMerged = (key?.start ?? 0) < document.locate(service).value.start;
  if (isAlias || isMerged) {
    const entries = isAlias ? `<<: ${written}` : JSON.stringify(value, withBigints).slice(1, -1);
    const own = isList(value) ? `[${[...value, network].join(', ')}]` : `{${entries}, ${network}: {}}`;
    return isMerged ? entryBefore(document, path, `networks: ${own}`) : replacementEdits(document, path, own);
  }

  if (isList(value)) return itemBefore(document, [...path, 0], network);
  return entryBefore(document, [...path, first], `${network}: {}`);
}
