import { changeTo } from '../../stack/checks/change-to';
import { say } from '../../stack/checks/file-problem';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { builtInKeys, labelPrefixes } from './constraint-keys';

export const ignoredPreference: Cause = {
  code: 'ignored-preference',
  inFiles: checkPreferences,
  page: {
    title: 'A placement preference has no effect',
    what: 'The scheduler places tasks as if the placement preference did not exist.',
    rule: 'A swarm can spread tasks over the values of a label: `node.labels.NAME` or `engine.labels.NAME`. A preference with any other key has no effect.',
    fix: 'Give the nodes a label, and write `node.labels.NAME` in the placement preference.',
    example: 'preferences:\n  - spread: node.labels.zone',
  },
};

/** Reports spread preferences that don't name a label, since the scheduler spreads only by labels (SCHED-50). */
function checkPreferences({ view }: FileFacts, report: Report): void {
  for (const [name, { deploy }] of view.services) {
    for (const [index, { spread = '' }] of (deploy?.placement?.preferences ?? []).entries()) {
      const lower = spread.toLowerCase();
      if (spread === '' || hasUnknownPart(spread) || labelPrefixes.some((prefix) => lower.startsWith(prefix))) continue;
      const path = ['services', name, 'deploy', 'placement', 'preferences', index, 'spread'];
      const label = `node.labels.${spread.replace(/^(node\.)?(labels?\.)?/, '')}`;
      // Spreading over a built-in key such as `node.id` is harmless, because tasks are spread over nodes anyway.
      const isHarmless = builtInKeys.includes(lower);
      const message = say(
        'Spreading tasks over "{0}" has no effect. Use a node label, such as {1}.',
        spread,
        isHarmless ? 'node.labels.zone' : label,
      );
      const fixes = isHarmless ? [] : [changeTo(view, path, label)];
      report.add(view, path, isHarmless ? 'note' : 'warning', message, { fixes });
    }
  }
}
