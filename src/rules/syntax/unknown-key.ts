import { closestSpelling } from '../../formats/spelling';
import type { Message } from '../../stack/checks/file-problem';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { correctionFix, removalFix } from '../../stack/fixes/fix';
import { findPairPlace, findRightPlaces, moveFix, parentName } from '../../stack/fixes/misplaced-keys';
import { hasOnlyServiceKeys } from '../../stack/fixes/misplaced-services';
import { knownEntries } from '../../stack/schema/lookup';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ExtraKey } from './refusals';
import { listExtraKeys, listMisplacedServices } from './refusals';

export const unknownKey: Cause = {
  code: 'unknown-key',
  errorTexts: [/Additional property \S+ is not allowed/i],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  inRefusedFiles: checkUnknownKeys,
  page: {
    title: 'docker stack deploy does not recognize this key',
    what: 'Docker refuses the whole file.',
    rule: 'Custom keys are valid if their names start with `x-`.',
    fix: 'Check the key’s spelling and its indentation.',
  },
};

function checkUnknownKeys({ view }: FileFacts, report: Report): void {
  for (const key of listExtraKeys(view, 'unknown')) reportUnknown(view, report, key);
  for (const path of listMisplacedServices(view)) reportMisplacedService(view, report, path);
}

function reportMisplacedService(view: StackView, report: Report, path: Path): void {
  const name = String(path.at(-1));
  const place = ['services', name];
  const fixes = [moveFix(view, path, place)];
  report.add(view, path, 'failure', misplacedMessage(name, [place]), { key: true, fixes, isGeneral: true });
}

function reportUnknown(view: StackView, report: Report, { parent, entry, path }: ExtraKey): void {
  // Docker refuses an empty item too.
  const isWholeItem = typeof parent.at(-1) === 'number' && view.entryNames(parent).size === 1;
  const remove = removalFix(view, isWholeItem ? parent : path, say('Remove "{0}"', entry));
  const meant = closestSpelling(entry, knownEntries('3.13', parent));
  const rename =
    meant &&
    correctionFix(view.sourceOf(path), path, say('Change to "{0}"', meant), (yaml, at) =>
      yaml.move(at, at.with(-1, meant)),
    );

  // `IMAGE` is a key in the wrong case, but `PORT` is a variable.
  const pairPlace = meant === entry.toLowerCase() ? undefined : findPairPlace(view, path);
  const places = pairPlace ? [pairPlace] : findRightPlaces(view, path, meant === undefined);
  if (places.length > 0) {
    const moves = places.map((place) => moveFix(view, path, place)).filter(({ steps }) => steps.length > 0);
    const fixes = [...(moves.length > 0 ? moves : [remove]), ...(rename ? [rename] : [])];
    report.add(view, path, 'failure', misplacedMessage(entry, places), {
      key: true,
      fixes,
      isGeneral: true,
    });
    return;
  }

  if (!meant && hasOnlyServiceKeys(view.at(path))) {
    reportMisplacedService(view, report, path);
    return;
  }

  const message = meant
    ? say('docker stack deploy doesn’t recognize the key "{0}" here. Did you mean "{1}"?', entry, meant)
    : say('docker stack deploy doesn’t recognize the key "{0}" here.', entry);
  report.add(view, path, 'failure', message, {
    key: true,
    fixes: rename ? [rename, remove] : [remove],
    isGeneral: true,
  });
}

function misplacedMessage(key: string, places: readonly Path[]): Message {
  const meant = String(places[0]?.at(-1));
  const where = places
    .map((place) => say('"{0}"', parentName(place)))
    .reduce((all, one) => say('{0} or {1}', [all], [one]));

  return meant === key
    ? say('docker stack deploy doesn’t recognize the key "{0}" here. It belongs under {1}.', key, [where])
    : say('docker stack deploy doesn’t recognize the key "{0}" here. Did you mean "{1}" under {2}?', key, meant, [
        where,
      ]);
}
