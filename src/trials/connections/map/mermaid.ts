// Writes a map of connections as a Mermaid flowchart.
import { oneLine } from '../../../formats/one-line';
import type { Arrow, ArrowStatus, Box, ConnectionMap } from './connection-map';
import { arrowStatuses } from './connection-map';

interface Limits {
  readonly arrows: number;
  readonly characters: number;
}

/** Mermaid refuses a larger chart, on GitHub too. */
const chartLimits: Limits = { arrows: 500, characters: 50_000 };

/** A picture in a comment has to stay readable, and leave room for the text. */
const commentLimits: Limits = { arrows: 60, characters: 12_000 };

const maxNameLength = 100;

/** The colours are readable on both white and black. */
const lineStyles: Readonly<Record<ArrowStatus | 'lost', { readonly link: string; readonly colour: string }>> = {
  works: { link: '-->', colour: '#2da44e' },
  'partly checked': { link: '-.->', colour: '#bf8700' },
  'not checked': { link: '-.-o', colour: '#8c959f' },
  fails: { link: '==x', colour: '#e5484d' },
  lost: { link: '-.-x', colour: '#8c959f' },
};

const brackets: Readonly<Record<Box['kind'], readonly [open: string, close: string]>> = {
  entrance: ['([', '])'],
  proxy: ['{{', '}}'],
  service: ['[', ']'],
  host: ['[/', '/]'],
};

/** Returns a map's chart. One that exceeds the limits keeps its worst arrows, and says how much it leaves out. */
export function mermaidChart(map: ConnectionMap, limits = chartLimits): string {
  const whole = chartOf(map);
  if (map.arrows.length <= limits.arrows && whole.length <= limits.characters) return whole;

  const worstFirst = map.arrows.toSorted((a, b) => weightOf(b) - weightOf(a));
  for (let most = limits.arrows; ; most = Math.floor(most * 0.8)) {
    const arrows = worstFirst.slice(0, most);
    const ends = new Set(arrows.flatMap(({ from, to }) => [from, to]));
    const boxes = map.boxes.filter(({ id }) => ends.has(id));

    const shown = `${arrows.length} of ${map.arrows.length} arrows and ${boxes.length} of ${map.boxes.length} boxes`;
    const chart = `${chartOf({ boxes, arrows })}  more>"This picture has room for ${shown}."]\n`;
    if (chart.length <= limits.characters || most === 0) return chart;
  }
}

/** Returns the lines of a Markdown block with a map's chart, or no lines without a map. */
export const mermaidBlock = (map: ConnectionMap | undefined): string[] =>
  map ? ['```mermaid', mermaidChart(map, commentLimits).trimEnd(), '```'] : [];

const weightOf = ({ status, change }: Arrow): number =>
  arrowStatuses.indexOf(status) + (change ? arrowStatuses.length : 0);

const styleOf = ({ status, change }: Arrow) => lineStyles[change === 'lost' ? change : status];

function chartOf({ boxes, arrows }: ConnectionMap): string {
  const ids = new Map(boxes.map(({ id }, index) => [id, `n${index}`]));
  const boxLine = ({ id, kind, label }: Box) => `${ids.get(id)}${brackets[kind].join(`"${escaped(label)}"`)}`;

  const groups = [...Map.groupBy(boxes, ({ stack }) => stack)].flatMap(([stack, members], index) => {
    const lines = members.map(boxLine);
    return stack ? [`subgraph s${index}["${escaped(stack)}"]`, ...lines.map(indented), 'end'] : lines;
  });
  const links = arrows.map(
    (arrow) => `${ids.get(arrow.from)} ${styleOf(arrow).link}|"${arrowText(arrow)}"| ${ids.get(arrow.to)}`,
  );
  const colours = [...Map.groupBy([...arrows.entries()], ([, arrow]) => styleOf(arrow).colour)].map(
    ([colour, same]) => `linkStyle ${same.map(([index]) => index).join(',')} stroke:${colour}`,
  );

  return ['flowchart LR', ...[...groups, ...links, ...colours].map(indented), ''].join('\n');
}

const indented = (line: string): string => `  ${line}`;

function arrowText({ label, status, change }: Arrow): string {
  const result = change === 'new' ? `new, ${status}` : (change ?? status);
  return `${escaped(label)} (${result})`;
}

/**
 * Matches each character but letters, digits, a separator inside a word and a port's colon. Even between quotes,
 * Mermaid reads HTML, Markdown (where `www.` starts a link), formulas, icons, directives and `direction TB`.
 */
const syntax = /[^\p{L}\d._:-]|(?<![a-z\d])[._-]|[._-](?![a-z\d])|(?<=www)\.|:(?!\d+$)/giu;

/** Mermaid uses these characters to mark its own escapes, and decodes them again in the finished picture. */
const placeholders = /\uFB02(?=\u00B0)|\u00B6(?=\u00DF)/g;

function escaped(name: string): string {
  const short = name.length > maxNameLength ? `${name.slice(0, maxNameLength)}…` : name;
  const text = oneLine(short || ' ').replace(placeholders, '$& ');
  return text.replace(syntax, (character) => `#${character.codePointAt(0)};`);
}
