// The things that a copy makes up, because the real ones can't be read.
import type { Message } from '../../../formats/message';

/** `what` names the real thing, as in "the real config main". */
export type Invention = { readonly what: Message } & (
  | { readonly kind: 'file'; readonly target: string }
  /** `isOnNodes` is true for a bound folder that isn't beside the stack file, and so was there before it. */
  | { readonly kind: 'folder'; readonly target: string; readonly isOnNodes: boolean }
  /** An example value. `path` leads to its place in the service, and starts with a key such as `command`. */
  | { readonly kind: 'value'; readonly value: string; readonly path: readonly string[] }
  | { readonly kind: 'variables' }
);

export type ExampleValue = Extract<Invention, { readonly kind: 'value' }>;
