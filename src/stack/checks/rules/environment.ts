import { isAtOrBelow } from '../../../formats/paths';
import type { Report } from '../../../rules/check/report';
import { editFix, replacementFix } from '../../fixes/fix';
import { goText } from '../../yaml/scalars';
import type { Path } from '../../yaml/values';
import { isList } from '../../yaml/values';
import { say } from '../diagnostic';
import { findSharers, serviceTexts } from '../discovery/texts';
import type { StackView } from '../stack-view';

export function checkEnvironment(view: StackView, report: Report): void {
  for (const [name] of view.services) {
    for (const section of ['environment', 'labels']) checkQuotes(view, report, ['services', name, section]);
    checkSecretFiles(view, report, name);
  }
}

export function placeOfVariable(view: StackView, service: string, key: string): Path {
  const environment: Path = ['services', service, 'environment'];
  const items = view.at(environment);
  const index = isList(items) ? items.findIndex((item) => goText(item).startsWith(`${key}=`)) : key;
  return [...environment, index];
}

/** Reports list items such as `KEY="value"`, whose inner quotes YAML keeps. */
function checkQuotes(view: StackView, report: Report, path: Path): void {
  const items = view.at(path);
  if (!isList(items)) return;
  for (const [index, item] of items.entries()) {
    const [, key, , value] = (typeof item === 'string' && /^([^=\s]+)=(["'])(.*)\2$/s.exec(item)) || [];
    if (key === undefined || value === undefined) continue;
    const place = [...path, index];
    const message = say(
      'The quotes become a part of the value of "{0}". Remove them, or put them around the whole item.',
      key,
    );
    const raw = view.sourceOf(place).document.locate(place).verbatim?.text;
    const plain = `${key}=${value}`;
    const isSimple = raw === item && !/[:#'"\\\n]/.test(plain);
    const fixes = isSimple ? [replacementFix(view, place, say('Remove the quotes'), plain)] : [];
    report.add(view, place, 'warning', 'kept-quotes', message, { fixes });
  }
}

/** Reports `NAME_FILE` variables, which images read at startup, that point to a secret the service doesn't mount. */
function checkSecretFiles(view: StackView, report: Report, name: string): void {
  const service = view.config.services[name]!;
  const files = new Set(
    (service.secrets ?? []).map(({ source = '', target = source }) => target.replace(/^\/run\/secrets\//, '')),
  );
  const mounted = [...(service.configs ?? []), ...(service.volumes ?? [])].flatMap(({ target }) => target ?? []);

  for (const variable of serviceTexts(view, name, 'environment')) {
    const { key, text, path, layer = view } = variable;
    const secret = /^\/run\/secrets\/([\w.-]+)$/.exec(text)?.[1];
    if (secret === undefined || !key.toUpperCase().endsWith('_FILE') || files.has(secret)) continue;
    if (mounted.some((target) => isAtOrBelow(`/run/secrets/${secret}`, target))) continue;
    if (findSharers(view, variable).some(({ secrets }) => secrets?.length)) continue;

    const message = say(
      '"{0}" refers to the secret "{1}", which the service doesn’t have. Add the secret to the service’s "secrets".',
      key,
      secret,
    );
    const list: Path = ['services', name, 'secrets'];
    const add = editFix(layer.sourceOf(path), say('Add the secret'), (yaml) => yaml.append(list, secret));
    const isCertain = Object.hasOwn(view.config.secrets, secret);
    report.add(layer, path, 'warning', 'missing-secret', message, { fixes: isCertain ? [add] : [] });
  }
}
