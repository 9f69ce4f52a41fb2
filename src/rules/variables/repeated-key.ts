import { parseTraefikKey } from '../../formats/proxies/traefik/labels';
import type { Fix } from '../../problems/fix';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import { correctionFix, removalFix } from '../../stack/fixes/fix';
import type { Pair } from '../../stack/proxies/pairs';
import { keyRangeOf, readPairs } from '../../stack/proxies/pairs';
import { goText } from '../../stack/yaml/scalars';
import type { Path } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const repeatedKey: Cause = {
  code: 'repeated-key',
  level: 'harm',
  inFiles: checkRepeatedKeys,
  page: {
    title: 'A later item of a list replaces an earlier one',
    what: 'The earlier value is lost, and Docker doesn’t say so. If that value names a middleware of Traefik, the route may lose its password.',
    rule: 'Docker turns a list of labels or variables into a mapping, so each key keeps only its last value.',
    details: ['Only a lost list of middlewares has the level harm.'],
    fix: 'Keep one item for each key. Name all middlewares of a router in one label, with commas between them.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.admin.middlewares=staff,compress',
  },
};

const lists: readonly Path[] = [['environment'], ['labels'], ['deploy', 'labels']];

/** Each file counts by itself, because a later file replaces values on purpose. */
function checkRepeatedKeys({ view: stack }: FileFacts, report: Report): void {
  for (const view of stack.layers) {
    const paths = view.services.flatMap(([name]) => lists.map((list) => ['services', name, ...list]));
    for (const path of paths) checkList(view, report, path);
  }
}

function checkList(view: StackView, report: Report, path: Path): void {
  const pairs = readPairs(view.at(path), path).map((pair) => ({ ...pair, view }));

  for (const same of Map.groupBy(pairs, ({ key }) => key).values()) {
    const last = same.at(-1);
    for (const lost of same) if (last && lost.value !== last.value) reportLostItem(report, lost, last);
  }
}

/** The message quotes no value, because either may be a password. */
function reportLostItem(report: Report, lost: Pair, last: Pair): void {
  const { view, path, key } = lost;
  const listsMiddlewares = parseTraefikKey(key)?.option.endsWith('middlewares') ?? false;
  const kept = splitNames(last.value);
  const losesMiddleware = listsMiddlewares && splitNames(lost.value).some((name) => !kept.includes(name));

  const message = losesMiddleware
    ? say('A later item sets "{0}" again, so requests skip these middlewares. Name them all in one label.', key)
    : say('A later item sets "{0}" again, so Docker drops this value.', key);
  report.add(view, path, losesMiddleware ? 'harm' : 'warning', message, {
    range: keyRangeOf(lost, { offset: 0, length: key.length }),
    related: [{ path: last.path, message: say('This item replaces it') }],
    fixes: [losesMiddleware ? joinMiddlewares(lost, last) : removalFix(view, path, say('Remove this item'))],
  });
}

const splitNames = (list: string): string[] => list.split(',').flatMap((name) => name.trim() || []);

/** Joins the values as the file writes them, so that their variables stay. */
function joinMiddlewares(lost: Pair, last: Pair): Fix {
  const source = lost.view.sourceOf(lost.path);
  const written = [lost, last].map(({ path }) => goText(valueAt(source.raw, path) ?? '').split(/=(.*)/s));
  const names = new Set(written.flatMap(([, value = '']) => splitNames(value)));
  const joined = `${written[0]?.[0]}=${[...names].join(',')}`;

  return correctionFix(source, lost.path, say('Join the two labels'), (yaml, at) => {
    yaml.set(at.with(-1, Number(last.path.at(-1))), joined);
    yaml.remove(at);
  });
}
