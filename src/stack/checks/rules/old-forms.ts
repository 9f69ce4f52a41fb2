import { versionOf } from '../../compose/load';
import { isMap } from '../../yaml/values';
import { say } from '../diagnostic';
import { entryBefore, replacementEdits } from '../edits';
import type { Report } from '../report';
import { fix } from '../report';
import type { StackView } from '../stack-view';
import { entriesAt } from '../stack-view';

/**
 * Reports `external: {name: x}`, the deprecated form of `name: x` with `external: true`, as the docker command does.
 */
export function checkOldForms(view: StackView, report: Report): void {
  for (const section of ['networks', 'volumes', 'secrets', 'configs'] as const) {
    for (const [key, value] of entriesAt(view, [section])) {
      const path = [section, key, 'external'];
      const name = isMap(value) && isMap(value.external) ? value.external.name : undefined;
      const minor = Number(versionOf(view.sourceOf(path).raw).split('.')[1]);
      if (typeof name !== 'string' || minor < (section === 'volumes' ? 4 : 5)) continue;
      const fixes = view.has([section, key, 'name'])
        ? []
        : [
            fix(view, path, say('Move "name" out of "external"'), (file) => [
              ...entryBefore(file, path, `name: ${name}`),
              ...replacementEdits(file, path, 'true'),
            ]),
          ];
      report.add(view, path, 'information', 'old-form', say('"external.name" is deprecated in favour of "name".'), {
        key: true,
        fixes,
      });
    }
  }
}
