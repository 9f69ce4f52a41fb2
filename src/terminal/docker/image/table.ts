import { humanSize } from '../../../formats/units';
import { ellipsis, textWidth } from '../../../formats/width';
import type { Cli } from '../cli';
import type { TreeImage } from './tree';
import { platformManifests, platformOf } from './tree';

interface Details {
  readonly id: string;
  readonly size: number;
  readonly content: number;
  readonly isUsed: boolean;
}

interface Row {
  readonly names: readonly string[];
  readonly details: Details;
  readonly children: readonly { readonly platform: string; readonly isThere: boolean; readonly details: Details }[];
}

interface Column {
  readonly title: string;
  readonly width: number;
  readonly right?: boolean;
  /** Returns the cell's text. Absent for the EXTRA column, whose badges have their own colours. */
  readonly value?: (details: Details) => string;
}

const bold = '\x1b[39m\x1b[1m';
const normal = '\x1b[39m';
const faint = '\x1b[39m\x1b[2m';
const link = '\x1b[34m\x1b[1m';
const end = '\x1b[0m';
const gap = '   ';
const untagged = '<untagged>';

function rowsOf(images: readonly TreeImage[], expanded: boolean): readonly Row[] {
  const rows = images.flatMap((image): Row[] => {
    const manifests = platformManifests(image);
    const isUsedBy = (containers: readonly string[] | null | undefined) => (containers?.length ?? 0) > 0;
    const details = {
      id: image.Id,
      size: image.Size,
      content: (image.Manifests ?? []).reduce((sum, { Size }) => sum + Size.Content, 0),
      isUsed: (image.Containers ?? 0) > 0 || manifests.some(({ ImageData }) => isUsedBy(ImageData?.Containers)),
    };
    const children = manifests.map((one) => ({
      platform: platformOf(one),
      isThere: one.Available,
      details: {
        id: one.ID,
        size: one.Size.Total,
        content: one.Size.Content,
        isUsed: isUsedBy(one.ImageData?.Containers),
      },
    }));
    const names = [...(image.RepoTags ?? [])].sort();
    if (expanded) return [{ names, details, children }];
    return (names.length > 0 ? names.map((name) => [name]) : [[]]).map((own) => ({
      names: own,
      details,
      children: [],
    }));
  });
  // Untagged images are sorted last.
  const order = ({ names: [name] }: Row) => (name === undefined ? '\uffff' : name);
  return rows.sort((a, b) => (order(a) < order(b) ? -1 : order(a) > order(b) ? 1 : 0));
}

/** Prints the image list as CLI 29 does, sorted by name. With `expanded`, lists each image's platforms below it. */
export function printImages(cli: Cli, images: readonly TreeImage[], expanded: boolean): void {
  const { isTerminal, size } = cli.process.stdout;
  const rows = rowsOf(images, expanded);
  const paint = (colour: string, text: string) => (isTerminal && text !== '' ? `${colour}${text}${end}` : text);
  const screen = isTerminal ? Math.max(20, size?.columns ?? 80) : 0;
  const isAnyUsed = rows.some((row) => [row, ...row.children].some(({ details }) => details.isUsed));
  const chip = isTerminal ? '\x1b[38;5;0m\x1b[48;5;14m U \x1b[0m' : 'U';
  const extra = 5;
  const extraOf = ({ isUsed }: Details) =>
    isAnyUsed && isUsed ? chip + ' '.repeat(extra - (isTerminal ? 3 : 1)) : ' '.repeat(extra);
  const all: readonly Column[] = [
    { title: 'ID', width: 12, value: ({ id }) => id.replace(/^sha256:/, '').slice(0, 12) },
    { title: 'DISK USAGE', width: 10, right: true, value: ({ size: bytes }) => humanSize(bytes, 3) },
    { title: 'CONTENT SIZE', width: 12, right: true, value: ({ content }) => humanSize(content, 3) },
    { title: 'EXTRA', width: extra },
  ];
  const names = rows.flatMap((row) => [
    ...(row.names.length > 0 ? row.names : [untagged]),
    ...row.children.map(({ platform }) => `└─ ${platform}`),
  ]);
  const widest = Math.max('IMAGE'.length, ...names.map(textWidth));
  // Drops the columns that would leave too little room for the image names.
  let room = screen || Number.POSITIVE_INFINITY;
  const columns: Column[] = [];
  for (const column of all) {
    if (room - column.width - gap.length < 12) break;
    room -= column.width + gap.length;
    columns.push(column);
  }
  const first = Math.min(room, widest);
  const print = (colour: string, text: string, width: number, right = false) => {
    const blank = ' '.repeat(Math.max(0, width - textWidth(text)));
    return right ? `${blank}${paint(colour, text)}` : `${paint(colour, text)}${blank}`;
  };
  const printDetails = (colour: string, details: Details) =>
    columns.map(
      ({ width, right, value }) => gap + (value ? print(colour, value(details), width, right) : extraOf(details)),
    );
  const line = (...parts: readonly string[]) => cli.out(`${parts.join('')}\n`);

  if (screen > 0) {
    const info = '\x1b[1m\x1b[106m\x1b[30mi\x1b[0m\x1b[0m \x1b[96mInfo → \x1b[0m\x1b[0m';
    line(' '.repeat(Math.max(0, screen - 'i Info →   U  In Use'.length)), `${info} ${chip} In Use`);
  }
  line(
    print(bold, 'IMAGE', first),
    ...columns.map(({ title, width, right }) => gap + print(bold, title, width, right)),
  );
  const isSpaced = rows.some(({ children }) => children.length > 0);
  for (const { names: own, details, children } of rows) {
    const last = own.at(-1);
    for (const name of own.slice(0, -1)) line(print(link, name, first));
    if (last !== undefined && textWidth(last) > first) line(print(link, last, first));
    const shown = last === undefined ? print(faint, untagged, first) : print(link, last, first);
    line(last !== undefined && textWidth(last) > first ? ' '.repeat(first) : shown, ...printDetails(normal, details));
    for (const [index, { platform, isThere, details: child }] of children.entries()) {
      const colour = isThere ? normal : faint;
      const name = `${index === children.length - 1 ? '└─' : '├─'} ${platform}`;
      const fitting = textWidth(name) > first ? ellipsis(name, first) : name;
      line(print(colour, fitting, first), ...printDetails(colour, child));
    }
    if (isSpaced) line();
  }
}
