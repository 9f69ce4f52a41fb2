import type { Message } from '../../formats/message';
import { english } from '../../formats/message';

/** The explanation of a code, in Markdown. `swarmscope explain` and the manual's reference both show it. */
export interface ShortPage {
  readonly title: string;
  readonly what: string;
  /** Further paragraphs, about special cases and the evidence that decides. */
  readonly details?: readonly string[];
  /** A message that Swarmscope prints for this cause. */
  readonly example?: Message;
  readonly fix: string;
}

/** Returns the paragraphs that say what a code means. */
export function meaningOf({ what, example, details = [] }: ShortPage): string[] {
  const examples = example ? [`Example: ${english(example)}`] : [];
  return [what, ...examples, ...details];
}
