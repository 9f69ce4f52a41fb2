import { hues } from '../model/color-schemes';

export type ThemeKind = 'dark' | 'light' | 'contrast-dark' | 'contrast-light';

/** The editor's colours, as the diagram uses them. */
export interface Theme {
  readonly kind: ThemeKind;
  readonly background: string;
  readonly lane: string;
  readonly border: string;
  readonly text: string;
  readonly quiet: string;
  readonly focus: string;
  readonly accent: string;
  readonly good: string;
  readonly warn: string;
  readonly bad: string;
  /** True if the data is old, so that services lose their colours. */
  readonly isFaded?: boolean;
  readonly font: string;
}

/**
 * The stacks' colours, chosen by a search to be distinguishable with any colour blindness. None is close to the red of
 * errors or the yellow of warnings.
 */
export const palettes: Readonly<Record<'dark' | 'light', readonly string[]>> = {
  dark: ['#2588ff', '#06d286', '#d7a4fe', '#a6731f', '#88ffff', '#e128c3', '#d0f94d', '#626b7b'],
  light: ['#1d23d3', '#2a7e96', '#c34df5', '#76681f', '#2fc1ff', '#7e0c8b', '#64af00', '#13392f'],
};

export function serviceColour(theme: Theme, hue: number): string {
  if (theme.isFaded) return theme.quiet;
  return palettes[theme.kind === 'dark' || theme.kind === 'contrast-dark' ? 'dark' : 'light'][hue % hues]!;
}

/** Mixes two `#rrggbb` colours. `share` is the fraction of the first. */
export function mixColours(a: string, b: string, share: number): string {
  const part = (at: number) => {
    const value = (text: string) => Number.parseInt(text.slice(at, at + 2), 16);
    return Math.round(value(a) * share + value(b) * (1 - share))
      .toString(16)
      .padStart(2, '0');
  };
  return `#${part(1)}${part(3)}${part(5)}`;
}

export function isContrast({ kind }: Theme): boolean {
  return kind.startsWith('contrast');
}
