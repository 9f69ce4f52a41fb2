import { describedNames, isDemo } from '../../simulation/daemon/images/catalogue';
import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';
import type { StackView } from '../checks/stack-view';
import { valueAt } from '../checks/stack-view';
import type { Proposal } from './completion';
import { cursorAt } from './cursor';

/** Returns the cursor if it is in the value of a service's `image`. */
export function imageCursorAt(text: string, offset: number) {
  const cursor = cursorAt(text, offset);
  const [section, , key, ...below] = cursor?.keys ?? [];
  const isImage = section === 'services' && key === 'image' && below.length === 0;
  return cursor && isImage && !cursor.isKey && !cursor.touchesColon ? cursor : undefined;
}

/** Official images come first, and those of tutorials last. */
function rankOf(name: string): number {
  if (isDemo(name)) return 2;
  return name.includes('/') ? 1 : 0;
}

/**
 * Completes an image: first those of the file and of the project's other stacks, as they are written there, and then
 * the catalogue's. These have no tags, because only a registry knows which ones exist.
 */
export function completeImage(text: string, offset: number, view: StackView, others: readonly StackView[]): Proposal[] {
  const cursor = imageCursorAt(text, offset);
  if (!cursor) return [];

  const details = new Map<string, Message>();
  for (const stack of [view, ...others]) {
    for (const [name] of stack.services) {
      const path = ['services', name, 'image'];
      const image = valueAt(stack.sourceOf(path).raw, path);
      const isEdited = stack === view && name === cursor.keys[1];
      if (typeof image !== 'string' || isEdited || details.has(image)) continue;

      details.set(image, say('image of {0}', stack === view ? name : (stack.fullName(name) ?? name)));
    }
  }

  for (const name of describedNames.toSorted((a, b) => rankOf(a) - rankOf(b)))
    if (!details.has(name)) details.set(name, say('public image'));

  const range = { start: cursor.start, end: offset };
  return [...details].map(([label, detail]) => ({ label, kind: 'image', detail, range }));
}
