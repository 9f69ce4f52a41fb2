import { hues } from '../model/liveries';

export type ThemeKind = 'dark' | 'light' | 'contrast-dark' | 'contrast-light';

/** The editor's colours, as the picture uses them. */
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
  readonly font: string;
}

/**
 * Colours of services. Chosen by a search so that any two are told apart by people with any kind of colour blindness, and
 * stand out from the background (tested with the liveries). All are blue or violet: green, yellow and red mean health.
 */
export const palettes: Readonly<Record<'dark' | 'light', readonly string[]>> = {
  dark: ['#6699aa', '#cc55ff', '#bbeeff', '#8855aa', '#ccaaff'],
  light: ['#0000bb', '#9966aa', '#77bbff', '#440066', '#6644ff'],
};

export function serviceColour(theme: Theme, hue: number): string {
  return palettes[theme.kind === 'dark' || theme.kind === 'contrast-dark' ? 'dark' : 'light'][hue % hues]!;
}

/** A mix of two colours `#rrggbb`: `share` of the first. */
export function mix(a: string, b: string, share: number): string {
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
