// Gives each cause of warnings one entry for the whole project, with its other places below it.

import { groupBy } from '../../formats/collections';
import { fileLineText } from '../../formats/file-line';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import { causeOf } from '../../rules/codes';
import { causes } from '../../rules/list';
import type { Entry, Words } from './report';

/** The most places that an entry names below its first one. */
const maxPlaces = 3;

const placesOf = (entries: readonly Entry[]): string[] =>
  entries.flatMap(({ places = [] }) => places.slice(0, 1).map(fileLineText));

/** `isOneNode` is true if nothing suggests that the swarm has several nodes. */
export function foldWarnings<One extends Entry>(warnings: readonly One[], words: Words, isOneNode = false): One[] {
  const isAboutNodeData = (warning: Entry) => causeOf(warning)?.isAboutNodeData;
  const others = warnings.filter((warning) => !isAboutNodeData(warning));
  // Without a place, or with another value, a further warning would lose what it says.
  const byCause = groupBy(others, (warning) =>
    warning.places?.length && !causeOf(warning)?.differsByValue ? warning.code : `${warning.code} ${warning.message}`,
  );

  return [
    ...[...byCause.values()].flatMap((same) => joinPlaces(same, words)),
    ...joinNodeData(warnings.filter(isAboutNodeData), words, isOneNode),
  ];
}

/** Returns the first entry, which counts the others and names their places. */
export function joinPlaces<One extends Entry>([first, ...rest]: readonly One[], words: Words): One[] {
  if (!first || rest.length === 0) return first ? [first] : [];

  const places = shortList(placesOf(rest), maxPlaces);
  const more = places ? say('… and {0} more: {1}', rest.length, places) : say('… and {0} more', rest.length);
  return [{ ...first, affects: [{ message: words(more) }] }];
}

/** Data on one node is one decision for a whole project. */
function joinNodeData<One extends Entry>(warnings: readonly One[], words: Words, isOneNode: boolean): One[] {
  const [first] = warnings;
  if (!first) return [];

  const codes = causes.flatMap(({ code, isAboutNodeData }) => (isAboutNodeData ? code : [])).sort();
  const advice = {
    message: words(say('If your swarm has only one node, put "ignore: [{0}]" into swarmscope.yml.', codes.join(', '))),
  };
  if (!isOneNode)
    return joinPlaces(warnings, words).map((entry) => ({ ...entry, affects: [...(entry.affects ?? []), advice] }));

  const message = say(
    'Nothing in the project suggests a second node. If there is one, a task could move away from its data.',
  );
  return [{ ...first, severity: 'note', message: words(message), fix: undefined }];
}
