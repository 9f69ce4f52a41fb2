// Stands in for `wizard/quick-input`. The user types the next text and presses Enter, and leaves after a refusal.
import type { WizardUi } from '../wizard/wizard';

export const forms = {
  /** The texts that the user types next. While one is left, the user takes the first entry of each list. */
  typed: [] as string[],
  /** The titles of the questions so far. */
  titles: [] as string[],
  /** Stands for the text that a box has at first. */
  unchanged: '(unchanged)',
};

const away = { go: 'away' } as const;

export const quickInput: WizardUi = {
  async input({ title, value, check }) {
    forms.titles.push(title);
    const next = forms.typed.shift();
    const text = next === forms.unchanged ? value : next;
    return text === undefined || check(text) !== undefined ? away : { go: 'on', value: text };
  },
  async type({ items, check }) {
    const text = forms.typed.shift();
    if (text === undefined) return away;

    const [first] = await Promise.resolve(items(text)).catch(() => []);
    return first && check(text, first.value) === undefined ? { go: 'on', value: { text, picked: first.value } } : away;
  },
  async pick({ title, items: [first], refusal }) {
    forms.titles.push(title);
    return first && !refusal && forms.typed.length > 0 ? { go: 'on', value: [first.value] } : away;
  },
  busy: (_, work) => work(),
};
