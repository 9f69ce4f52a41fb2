// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import { fromBase64 } from '../../simulation/runtime/base64';
import { say } from '../../stack/checks/diagnostic';
import { fingerprint } from '../../stack/snapshot/fingerprint';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { DeclaredObject } from './running-objects';
import { findRunningObjects } from './running-objects';

export const fixedContents: Cause = {
  code: 'fixed-contents',
  errorTexts: [/only updates to Labels are allowed/i],
  whileRunning: 'settled',
  inFiles: checkChangedObjects,
  clashesWithSwarm: true,
  page: {
    title: 'You can’t change the contents of secrets and configs',
    what: 'The deployment fails with "only updates to Labels are allowed", and services keep the old contents.',
    rule: 'You can’t change a secret or config after you create it. The swarm never shows the contents of secrets, so Swarmscope can’t tell whether your file differs.',
    fix: 'Give the secret or config a new name for each change. Docker then updates the services that use it.',
    example: 'configs:\n  site:\n    name: site-${VERSION}\n    file: ./site.conf',
  },
};

/**
 * Reports an existing secret or config whose contents may differ. Only labels can change, so the deployment would fail.
 */
function checkChangedObjects(facts: FileFacts, report: Report): void {
  for (const declared of findRunningObjects(facts)) checkChange(facts, report, declared);
}

function checkChange(
  { view, cluster, contents }: FileFacts,
  report: Report,
  { kind, key, object, existing }: DeclaredObject,
): void {
  if (object.external || !object.file || !existing) return;

  // A snapshot has fingerprints of the configs instead of their contents.
  const known = cluster?.fingerprints?.[existing.Name];
  const data = contents.get(object.file);
  if (kind === 'configs' && data && (existing.Data ?? known) !== undefined) {
    if (existing.Data === undefined ? known === fingerprint(fromBase64(data)) : data === existing.Data) return;
    const message = say(
      '"{0}" already exists with different contents, and secrets and configs can’t be changed. Give it a new name.',
      existing.Name,
    );
    report.add(view, [kind, key], 'error', message, { key: true, isAboutCluster: true });
    return;
  }
  const message = say(
    'The secret or config "{0}" exists already. If its file has changed, the deployment fails unless you use a new name.',
    existing.Name,
  );
  report.add(view, [kind, key], 'note', message, { key: true, isAboutCluster: true });
}
