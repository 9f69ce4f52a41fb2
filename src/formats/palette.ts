/** The styles of a report in a terminal. Apply them last, to texts that are already escaped and padded. */
export type Palette = Readonly<
  Record<'bad' | 'warn' | 'good' | 'strong' | 'quiet' | 'place', (text: string) => string>
>;

const unstyled = (text: string): string => text;

export const plainPalette: Palette = {
  bad: unstyled,
  warn: unstyled,
  good: unstyled,
  strong: unstyled,
  quiet: unstyled,
  place: unstyled,
};

const style = (on: number, off: number) => (text: string) => text && `\x1b[${on}m${text}\x1b[${off}m`;

/** It uses only the terminal's own colours, which its theme fits to a dark or a light background. */
export const colourPalette: Palette = {
  bad: style(31, 39),
  warn: style(33, 39),
  good: style(32, 39),
  strong: style(1, 22),
  quiet: style(2, 22),
  place: style(36, 39),
};
