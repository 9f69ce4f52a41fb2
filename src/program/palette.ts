import { maxLineLength } from '../formats/long-lines';
import type { Palette } from '../formats/palette';
import { colourPalette, plainPalette } from '../formats/palette';

const refusals = ['0', 'false'];

/** Returns the styles for text on a stream. `FORCE_COLOR` wins over `NO_COLOR`, as it does in Node. */
export function paletteOf(stream: { readonly isTTY?: boolean } = process.stdout, env = process.env): Palette {
  if (env.FORCE_COLOR) return refusals.includes(env.FORCE_COLOR) ? plainPalette : colourPalette;
  if (env.NO_COLOR || env.TERM === 'dumb') return plainPalette;

  return stream.isTTY ? colourPalette : plainPalette;
}

/** A narrower terminal breaks the lines itself. */
const minLineLength = 60;

/** Returns the length at which a report's lines break. */
export function lineWidth({ isTTY, columns = maxLineLength }: Partial<NodeJS.WriteStream> = process.stdout): number {
  return isTTY && columns >= minLineLength ? Math.min(columns, maxLineLength) : maxLineLength;
}
