// Shortens a report's warnings without hiding a kind of them.

import { groupBy } from '../../formats/collections';
import { fileLineText } from '../../formats/file-line';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import { isAboutNodeData, nodeDataMessage, oneNodeAdvice } from '../../rules/check/node-data';
import type { Entry, Words } from './report';

/** A report shows this many warnings with one code in full. */
const maxOfCode = 3;

const placesOf = (entries: readonly Entry[]): string[] =>
  entries.flatMap(({ places = [] }) => places.slice(0, 1).map(fileLineText));

export function foldWarnings(warnings: readonly Entry[], words: Words): Entry[] {
  const others = warnings.filter((warning) => !isAboutNodeData(warning));
  const folded = [...groupBy(others, ({ code }) => code).values()].flatMap((same) => {
    const [first, ...rest] = same;
    if (!first || same.length <= maxOfCode) return same;

    const places = shortList(placesOf(rest));
    const more = places ? say('… and {0} more: {1}', rest.length, places) : say('… and {0} more', rest.length);
    return { ...first, affects: [{ message: words(more) }] };
  });

  return [...folded, ...joinNodeData(warnings.filter(isAboutNodeData), words)];
}

function joinNodeData(warnings: readonly Entry[], words: Words): Entry[] {
  const [first, second] = warnings;
  if (!first) return [];
  if (!second) return [{ ...first, message: `${first.message} ${words(oneNodeAdvice)}` }];

  return [{ code: first.code, message: words(nodeDataMessage(placesOf(warnings))) }];
}
