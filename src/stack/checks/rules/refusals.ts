import { hiddenValue } from '../../../formats/credentials';
import { orInEditor } from '../../../formats/message';
import { closestSpelling } from '../../../formats/spelling';
import { isUtf16 } from '../../../formats/text';
import { quoteIfNeeded } from '../../../formats/words';
import type { Report } from '../../../rules/check/report';
import type { LoadProblem } from '../../compose/load';
import { versionOf } from '../../compose/load';
import { forbidden } from '../../compose/properties';
import { correctionFix, markSafe, removalFix, replacementFix } from '../../fixes/fix';
import { findRightPlaces, moveFix, parentName } from '../../fixes/misplaced-keys';
import { retypeValue } from '../../fixes/retype';
import { translationFixes } from '../../fixes/translations';
import { knownEntries, versionWith } from '../../schema/lookup';
import type { SchemaError } from '../../schema/validate';
import { fieldName } from '../../schema/validate';
import { flowYaml } from '../../yaml/flow';
import type { Path } from '../../yaml/values';
import type { Fix, Message } from '../diagnostic';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';
import { isComposeOnlyEntry, isComposeOnlyForm } from './compose-only';

/** Reports the errors for which the docker command refuses to load a file. */
export function checkRefusals(view: StackView, report: Report): void {
  const { problems } = view.loaded;
  // Syntax errors hide all other problems, which are unreliable in a broken file.
  const broken = problems.filter(({ kind }) => kind === 'syntax');
  for (const problem of broken.length > 0 ? broken : problems) {
    switch (problem.kind) {
      case 'syntax':
        report.add(view, problem.path, 'error', 'yaml-syntax', syntaxMessage(problem, problem.file.document.text), {
          range: problem.range ?? { start: 0, end: 1 },
          source: problem.file,
          isGeneral: true,
        });
        break;
      case 'version':
        reportVersion(view, report, problem);
        break;
      case 'forbidden':
        reportForbidden(view, report, problem);
        break;
      case 'variable':
        report.add(view, problem.path, 'error', 'bad-variable', say('{0}', withoutValue(problem)), {
          fixes: doubleDollarFixes(view, problem),
          // The first word of Docker's message distinguishes a stray dollar sign from a value of the wrong type.
          group: { key: problem.message.split(' ')[0]! },
        });
        break;
      case 'schema':
        reportSchema(view, report, problem.schema!);
        break;
      default:
        report.add(view, problem.path, 'error', 'bad-value', say('{0}', problem.message));
    }
  }
}

function syntaxMessage({ message, range }: LoadProblem, text: string): Message {
  const summary = firstLine(message);
  if (range && /^-\s/.test(text.slice(range.start)) && /did not find expected/.test(summary)) {
    return say(
      'This list item is indented differently from the other items, or it stands where YAML expects a key. ({0})',
      summary,
    );
  }
  if (range && /did not find expected key/.test(summary)) {
    const before = text.slice(text.lastIndexOf('\n', range.start - 1) + 1, range.start);
    // The error's position may be an empty line above the faulty line, so skip empty lines.
    const line = `${before}${text.slice(range.start)}`.replace(/^(?: *\n)+/, '');
    const isIndented = before.trim() === '' && line.startsWith(' ');
    if (isIndented) return say('The indentation of this line matches none of the lines above. ({0})', summary);
  }
  if (isUtf16(text)) return say('{0}. The file is UTF-16 without a byte-order mark. Save it as UTF-8.', summary);
  return /UTF-8/.test(summary) ? say('{0}. Save the file as UTF-8.', summary) : say('{0}', summary);
}

/** Hides the value that Docker quotes in an interpolation error, since an environment variable is often a password. */
const withoutValue = ({ path, message }: LoadProblem): string =>
  path[2] === 'environment' ? message.replace(/(?<=^invalid interpolation.*?: )".*"/s, hiddenValue) : message;

const firstLine = (text: string) => text.replace(/^yaml: unmarshal errors:\n\s*/, '').split('\n')[0]!;

function reportVersion(view: StackView, report: Report, { path, message }: LoadProblem): void {
  const fixes = [
    markSafe(removalFix(view, path, say('Remove "version" to use the newest file format')), view.layers.length === 1),
  ];
  report.add(view, path, 'error', 'bad-version', say('{0}', message), { fixes });
}

function reportForbidden(view: StackView, report: Report, { path }: LoadProblem): void {
  const key = String(path.at(-1));
  if (key === 'extends') {
    reportComposed(view, report, path, 'refused-key');
    return;
  }
  const message = say('docker stack deploy refuses the whole file because of "{0}".', key);
  const fixes = [...translationFixes(view, path), removalFix(view, path)];
  report.add(view, path, 'error', 'refused-key', message, { key: true, fixes });
}

/**
 * Reports `extends`, `include` or `profiles`. These keys decide which services a stack has, so the fix that removes
 * them isn't the preferred one.
 */
function reportComposed(view: StackView, report: Report, path: Path, code: string): void {
  const key = String(path.at(-1));
  const { name } = view.sourceOf(path);
  const command = `swarmscope convert ${name === '-' ? 'compose.yaml' : quoteIfNeeded(name)}`;
  const message = orInEditor(
    say('Only docker compose supports "{0}". To make a stack file from this one, run: {1}', key, command),
    say('Only docker compose supports "{0}". Convert this file to a stack file.', key),
  );
  const remove = removalFix(view, path);
  report.add(view, path, 'error', code, message, { key: true, fixes: [{ ...remove, isSecondChoice: true }] });
}

/** Returns a quick fix that doubles each dollar sign that doesn't start a variable. */
function doubleDollarFixes(view: StackView, { path }: LoadProblem): Fix[] {
  const { verbatim } = view.sourceOf(path).document.locate(path);
  if (!verbatim) return [];
  const text = verbatim.text.replace(/\$\$|\$(?![_a-z{])/gi, '$$$$');
  if (text === verbatim.text) return [];
  const edits = [{ start: verbatim.start, end: verbatim.start + verbatim.text.length, text }];
  return [{ title: say('Double the dollar sign'), edits }];
}

/** Reports a schema error. A `oneOf` error is skipped, because the next error has the details. */
function reportSchema(view: StackView, report: Report, error: SchemaError): void {
  if (error.kind === 'oneOf') return;
  if (error.kind === 'unknown') {
    reportUnknown(view, report, error.path, error.entry!);
    return;
  }
  const message = say('docker stack deploy refuses this value: {0} {1}', fieldName(error.path), error.text);
  const fixes = error.kind === 'type' || /'duration'/.test(error.text) ? retypeFixes(view, error) : [];
  report.add(view, error.path, 'error', 'bad-value', message, {
    fixes,
    group: { key: `${error.path[2]} ${error.text}` },
    isGeneral: !isComposeOnlyForm(error.path),
  });
}

function reportUnknown(view: StackView, report: Report, parent: Path, entry: string): void {
  const path = [...parent, entry];
  // A forbidden key gets its own message from `reportForbidden`.
  if (parent.length === 2 && parent[0] === 'services' && Object.hasOwn(forbidden, entry)) return;
  const remove = removalFix(view, path);
  const newer = versionWith(parent, entry);
  if (newer) {
    const version = versionOf(view.sourceOf(path).raw);
    const message = say(
      'File format version {0} doesn’t support "{1}". It was added in version {2}.',
      version,
      entry,
      newer,
    );
    const raising = replacementFix(view, ['version'], say('Raise the version to {0}', newer), newer);
    const raise = markSafe(raising, view.layers.length === 1);
    report.add(view, path, 'error', 'newer-key', message, { key: true, fixes: [raise, remove] });
    return;
  }
  if (isComposeOnlyEntry(parent, entry)) {
    if (entry === 'include' || entry === 'profiles') {
      reportComposed(view, report, path, 'compose-only-key');
      return;
    }
    const message = say('docker stack deploy refuses the file, because only docker compose supports "{0}".', entry);
    report.add(view, path, 'error', 'compose-only-key', message, {
      key: true,
      fixes: [...translationFixes(view, path), remove],
    });
    return;
  }
  const known = knownEntries('3.13', parent);
  const meant = closestSpelling(entry, known);
  if (parent.length === 1 && known.length === 0) {
    const message = say('"{0}" isn’t a valid name. Use letters, digits, dots, dashes and underscores.', entry);
    report.add(view, path, 'error', 'bad-name', message, { key: true });
    return;
  }
  const rename =
    meant &&
    correctionFix(view.sourceOf(path), path, say('Change to "{0}"', meant), (yaml, at) =>
      yaml.move(at, at.with(-1, meant)),
    );

  const places = findRightPlaces(view, path, meant === undefined);
  if (places.length > 0) {
    const moves = places.map((place) => moveFix(view, path, place)).filter(({ edits }) => edits.length > 0);
    const fixes = [...(moves.length > 0 ? moves : [remove]), ...(rename ? [rename] : [])];
    report.add(view, path, 'error', 'unknown-key', misplacedMessage(entry, places), {
      key: true,
      fixes,
      isGeneral: true,
    });
    return;
  }

  const message = meant
    ? say('docker stack deploy doesn’t recognize the key "{0}" here. Did you mean "{1}"?', entry, meant)
    : say('docker stack deploy doesn’t recognize the key "{0}" here.', entry);
  report.add(view, path, 'error', 'unknown-key', message, {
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

/**
 * Returns a quick fix that adds or removes quotes, adds a duration's unit, or turns a mapping into a list of its keys.
 */
function retypeFixes(view: StackView, { path, text }: SchemaError): Fix[] {
  const value = view.at(path);
  const retyped = retypeValue(path, value, text);
  if (!retyped) return [];

  const title = say('Change to {0}', flowYaml(retyped.value));
  return [markSafe(replacementFix(view, path, title, retyped.value), retyped.keepsMeaning)];
}
