import { say } from '../../stack/checks/file-problem';
import { entriesAt } from '../../stack/checks/stack-view';
import { versionOf } from '../../stack/compose/load';
import { editFix, markSafe } from '../../stack/fixes/fix';
import { isMap } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const oldForm: Cause = {
  code: 'old-form',
  isAboutFile: true,
  whileRunning: 'settled',
  inFiles: checkOldForms,
  page: {
    title: 'This syntax is deprecated',
    what: 'Docker still accepts the old syntax, but prints a warning.',
    rule: 'Use the key `name` to refer to a network, volume, secret or config that exists outside the stack.',
    fix: 'Write `external: true`, and put `name` at the same level.',
    example: 'networks:\n  web:\n    external: true\n    name: edge_web',
  },
};

/**
 * Reports `external: {name: x}`, the deprecated form of `name: x` with `external: true`, as the docker command does.
 */
function checkOldForms({ view }: FileFacts, report: Report): void {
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
      report.add(view, path, 'note', say('"external.name" is deprecated in favour of "name".'), {
        key: true,
        fixes,
      });
    }
  }
}
