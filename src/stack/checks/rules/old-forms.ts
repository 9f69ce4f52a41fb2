import type { Report } from '../../../rules/check/report';
import { versionOf } from '../../compose/load';
import { editFix, markSafe } from '../../fixes/fix';
import { isMap } from '../../yaml/values';
import { say } from '../diagnostic';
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
      const move = editFix(view.sourceOf(path), say('Move "name" out of "external"'), (yaml) => {
        yaml.move([...path, 'name'], [section, key, 'name']);
        yaml.set(path, true);
      });
      const fixes = view.has([section, key, 'name']) ? [] : [markSafe(move)];
      report.add(view, path, 'note', 'old-form', say('"external.name" is deprecated in favour of "name".'), {
        key: true,
        fixes,
      });
    }
  }
}
