import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import { replacementFix } from '../../stack/fixes/fix';
import { keyRangeOf, readPairs } from '../../stack/proxies/pairs';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const lostEquals: Cause = {
  code: 'lost-equals',
  inFiles: checkEntries,
  page: {
    title: 'A variable seems to have lost its equals sign',
    what: 'The container doesn’t get the variable, so its program uses a default or fails.',
    rule: 'An item of `environment` without `=` is the name of a variable. Docker takes its value from the deploying shell, and leaves it unset if the shell lacks it.',
    fix: 'Write the item as `NAME=value`.',
    example: 'environment:\n  - TZ=Europe/Paris',
  },
};

/** Captures a name in upper case, and what follows it: after `_` or `-` a word that no such name has, or any word after a colon or space. */
const nameAndValue = /^([A-Z][A-Z\d]*(?:_[A-Z\d]+)*)(?:[_-](?=[A-Z\d]*[^A-Z\d_])|\s*:\s*|\s+)(\S.*)$/s;
/** Matches the names whose programs read a part in lower case, as `GITEA__server__DOMAIN` and `TF_VAR_region` do. */
const mixedName = /^(?:\w+__|TF_VAR_|NPM_CONFIG_)\w+$/;

function checkEntries({ view: stack }: FileFacts, report: Report): void {
  for (const view of stack.layers) for (const [name] of view.services) checkService(view, report, name);
}

function checkService(view: StackView, report: Report, service: string): void {
  const list = ['services', service, 'environment'];
  const { environment = {} } = view.config.services[service] ?? {};

  for (const pair of readPairs(view.at(list), list)) {
    const { path, key, keyOffset } = pair;
    // An item with `=`, or one that the shell has filled in, has a value.
    if (keyOffset === undefined || typeof environment[key] === 'string' || mixedName.test(key)) continue;

    const written = valueAt(view.sourceOf(path).raw, path);
    const [, name, value] = (typeof written === 'string' && nameAndValue.exec(written)) || [];
    if (name === undefined) continue;

    // The message quotes only the name, because the rest may be a password.
    const message = say('This item has no "=", so it doesn’t set "{0}". Did you mean "{0}=…"?', name);
    const fixes = [replacementFix(view, path, say('Put "=" after "{0}"', name), `${name}=${value}`)];
    const range = keyRangeOf({ ...pair, view }, { offset: 0, length: name.length });
    report.add(view, path, 'warning', message, { range, fixes });
  }
}
