import type { ImageSummary } from '../../../api';
import { humanSize } from '../../../formats/units';
import { ellipsis, textWidth } from '../../../formats/width';
import type { Cli } from '../cli';

/**
 * One manifest of a multi-platform image: the image for one platform, or a signature or similar. Reported only by
 * engines that store several.
 */
interface Manifest {
  readonly ID: string;
  readonly Kind: string;
  readonly Available: boolean;
  readonly Size: { readonly Total: number; readonly Content: number };
  readonly ImageData?: {
    readonly Platform: { readonly os?: string; readonly architecture?: string; readonly variant?: string };
    readonly Containers?: readonly string[] | null;
  };
}

export interface TreeImage extends ImageSummary {
  readonly Manifests?: readonly Manifest[] | null;
}

interface Details {
  readonly id: string;
  readonly size: number;
  readonly content: number;
  readonly isUsed: boolean;
}

const title = '\x1b[39m\x1b[1m';
const end = '\x1b[0m';
const gap = '   ';
const narrowest = 12;

/** The columns after the image name, from left to right. */
const columns: readonly { readonly name: string; readonly width: number; value(details: Details): string }[] = [
  { name: 'ID', width: 12, value: ({ id }) => id.replace(/^sha256:/, '').slice(0, 12) },
  { name: 'DISK USAGE', width: 10, value: ({ size }) => humanSize(size, 3).padStart(10) },
  { name: 'CONTENT SIZE', width: 12, value: ({ content }) => humanSize(content, 3).padStart(12) },
  { name: 'EXTRA', width: 5, value: () => '' },
];

export const platformManifests = ({ Manifests }: TreeImage) => (Manifests ?? []).filter(({ Kind }) => Kind === 'image');

export function platformOf({ ImageData }: Manifest): string {
  const { os, architecture, variant } = ImageData?.Platform ?? {};
  return [os, architecture, variant].filter(Boolean).join('/');
}

/** Prints `docker images --tree`: each image with its platforms. */
export function printTree(cli: Cli, images: readonly TreeImage[]): void {
  const { isTerminal, size } = cli.process.stdout;
  const out = (text: string) => cli.out(text);
  const paint = (colour: string, text: string) => (isTerminal && text !== '' ? `${colour}${text}${end}` : text);
  const screen = Math.max(20, size?.columns ?? 80);
  const chip = isTerminal ? `\x1b[38;5;0m\x1b[48;5;14m U ${end}` : 'U';
  const info = isTerminal ? `\x1b[1m\x1b[106m\x1b[30mi${end}${end} \x1b[96mInfo → ${end}${end}` : ' Info -> ';
  const legend = `${info} ${chip} In Use `;
  const isAnyUsed = images.some((image) =>
    platformManifests(image).some(({ ImageData }) => ImageData?.Containers?.length),
  );

  const names = images.flatMap((image) => [
    ...(image.RepoTags ?? []),
    ...platformManifests(image).map((child) => `└─ ${platformOf(child)}`),
  ]);
  // Drops the columns that would leave too little room for the image names.
  let room = screen;
  const full = columns.findIndex(({ width }) => {
    const isFull = room - width - gap.length < narrowest;
    if (!isFull) room -= width + gap.length;
    return isFull;
  });
  const shown = full < 0 ? columns : columns.slice(0, full);
  const first = Math.min(room, Math.max('IMAGE'.length, ...names.map(textWidth)));
  const cell = (colour: string, text: string) => {
    const fitting = textWidth(text) > first ? ellipsis(text, first) : text;
    return paint(colour, fitting) + ' '.repeat(first - textWidth(fitting));
  };
  const details = (colour: string, one: Details) =>
    shown
      .map(({ name, width, value }) => {
        if (name === 'EXTRA') return gap + (isAnyUsed && one.isUsed ? chip.padEnd(width) : ' '.repeat(width));
        const text = value(one);
        const blank = text.length - text.trimStart().length;
        return gap + text.slice(0, blank) + paint(colour, text.trimStart()) + ' '.repeat(width - text.length);
      })
      .join('');

  out(
    `${paint('\x1b[93m', "WARNING: This is an experimental feature. The output may change and shouldn't be depended on.")}\n`,
  );
  const plain = isTerminal ? 'i Info →   U  In Use ' : legend;
  out(`${' '.repeat(Math.max(0, screen - textWidth(plain)))}${legend}\n\n`);
  const heads = shown.map(({ name, width }) => `${gap}${title}${name}${end}${' '.repeat(width - name.length)}`);
  out(`${title}IMAGE${end}${' '.repeat(first - 'IMAGE'.length)}${heads.join('')}\n`);

  const isSpaced = images.some((image) => platformManifests(image).length > 0);
  for (const image of [...images].sort((a, b) => b.Created - a.Created)) {
    const children = platformManifests(image);
    const tags = [...(image.RepoTags ?? [])].sort((a, b) => b.length - a.length);
    for (const name of tags.slice(0, -1)) out(`${paint('\x1b[34m\x1b[1m', name)}\n`);
    const last = tags.at(-1);
    const whole: Details = {
      id: image.Id,
      size: image.Size,
      content: (image.Manifests ?? []).reduce((sum, { Size }) => sum + Size.Content, 0),
      isUsed: (image.Containers ?? 0) > 0 || children.some(({ ImageData }) => ImageData?.Containers?.length),
    };
    out(last === undefined ? cell('\x1b[39m\x1b[2m', '<untagged>') : cell('\x1b[34m\x1b[1m', last));
    out(`${details('\x1b[39m', whole)}\n`);
    for (const [index, child] of children.entries()) {
      const colour = child.Available ? '\x1b[39m' : '\x1b[39m\x1b[2m';
      const { Total: size, Content: content } = child.Size;
      const isUsed = (child.ImageData?.Containers?.length ?? 0) > 0;
      out(cell(colour, `${index === children.length - 1 ? '└─' : '├─'} ${platformOf(child)}`));
      out(`${details(colour, { id: child.ID, size, content, isUsed })}\n`);
    }
    if (isSpaced) out('\n');
  }
}
