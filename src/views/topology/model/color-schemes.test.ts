import { describe, expect, it } from 'vitest';
import { palettes } from '../picture/theme';
import { ColorSchemes, coloursOf, hues, schemeCount } from './color-schemes';

describe('colour schemes of services', () => {
  it('a service keeps its colour scheme after a reload', () => {
    const colorSchemes = new ColorSchemes();
    const before = ['web', 'api', 'db'].map((name) => colorSchemes.of(name));
    const again = new ColorSchemes(JSON.parse(JSON.stringify(colorSchemes.takeSnapshot())));
    expect(['db', 'api', 'web'].map((name) => again.of(name)).reverse()).toEqual(before);
    expect(again.takeSnapshot()).toBeUndefined();
  });

  it('services get distinct colour schemes until they run out, single colours first', () => {
    const colorSchemes = new ColorSchemes();
    const given = Array.from({ length: schemeCount }, (_, index) => colorSchemes.of(`service-${index}`));
    expect(new Set(given).size).toBe(schemeCount);
    expect(new Set(given.slice(0, hues).map((colorScheme) => coloursOf(colorScheme)[0])).size).toBe(hues);
    expect(given.slice(0, hues).every((colorScheme) => coloursOf(colorScheme)[0] === coloursOf(colorScheme)[1])).toBe(
      true,
    );
    expect(colorSchemes.of('one more')).toBeLessThan(schemeCount);
  });

  it('ignores malformed saved colour schemes', () => {
    for (const remembered of ['x', 5, null, [['web']], [['web', -1]], [[1, 2]], [['web', 1.5]]])
      expect(new ColorSchemes(remembered).of('web')).toBe(new ColorSchemes().of('web'));
  });
});

type Triple = readonly [number, number, number];
const linear = (part: number): number => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4);
const light = (colour: string): Triple =>
  [1, 3, 5].map((at) => linear(Number.parseInt(colour.slice(at, at + 2), 16) / 255)) as unknown as Triple;
const luminance = ([r, g, b]: Triple): number => 0.2126 * r + 0.7152 * g + 0.0722 * b;
const contrast = (a: Triple, b: Triple): number => {
  const [high, low] = [luminance(a), luminance(b)].sort((x, y) => y - x) as [number, number];
  return (high + 0.05) / (low + 0.05);
};
const times = (matrix: readonly Triple[], [r, g, b]: Triple): Triple =>
  matrix.map((row) => Math.min(1, Math.max(0, row[0] * r + row[1] * g + row[2] * b))) as unknown as Triple;

/** Returns the perceived difference of two colours: their distance in OKLab. */
function distance(a: Triple, b: Triple): number {
  const lab = ([r, g, b]: Triple): number[] => {
    const l = Math.cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b);
    const m = Math.cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b);
    const s = Math.cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b);
    return [
      0.2104542553 * l + 0.793617785 * m - 0.0040720468 * s,
      1.9779984951 * l - 2.428592205 * m + 0.4505937099 * s,
      0.0259040371 * l + 0.7827717662 * m - 0.808675766 * s,
    ];
  };
  const [x, y] = [lab(a), lab(b)];
  return Math.hypot(...x.map((part, index) => part - y[index]!));
}

/** Matrices that simulate colour blindness (Machado, Oliveira and Fernandes 2009, severity 1). */
const sights: Readonly<Record<string, readonly Triple[]>> = {
  'normal vision': [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};

describe.each(['dark', 'light'] as const)('the %s palette', (kind) => {
  const colours = palettes[kind].map(light);

  it.each(Object.keys(sights))("the palette's colours can be told apart with %s", (name) => {
    const seen = colours.map((colour) => times(sights[name]!, colour));
    const distances = seen.flatMap((one, index) => seen.slice(0, index).map((other) => distance(one, other)));
    expect(distances).toHaveLength((hues * (hues - 1)) / 2);
    expect(Math.min(...distances)).toBeGreaterThan(0.12);
  });

  it('the palette has no colour close to the red of errors or the yellow of warnings', () => {
    for (const trouble of kind === 'dark' ? ['#f14c4c', '#cca700'] : ['#e51400', '#bf8803'])
      for (const colour of colours) expect(distance(colour, light(trouble))).toBeGreaterThan(0.14);
  });

  it('every palette colour has enough contrast with the background', () => {
    const ground = light(kind === 'dark' ? '#1f1f1f' : '#ffffff');
    for (const colour of colours) expect(contrast(colour, ground)).toBeGreaterThan(kind === 'dark' ? 3 : 2);
  });
});
