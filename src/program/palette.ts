import type { Palette } from '../formats/palette';
import { colourPalette, plainPalette } from '../formats/palette';

const refusals = ['0', 'false'];

/** Returns the styles for text on a stream. `FORCE_COLOR` wins over `NO_COLOR`, as it does in Node. */
export function paletteOf(stream: { readonly isTTY?: boolean } = process.stdout, env = process.env): Palette {
  if (env.FORCE_COLOR) return refusals.includes(env.FORCE_COLOR) ? plainPalette : colourPalette;
  if (env.NO_COLOR || env.TERM === 'dumb') return plainPalette;

  return stream.isTTY ? colourPalette : plainPalette;
}
