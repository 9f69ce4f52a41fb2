// Offers the edit that avoids the outages which a plan predicts.
import type { Proposal } from '../../deploy/run';
import type { SafeUpdate } from '../../deploy/trial/safe-update';
import { applySafeUpdate, findSafeUpdate } from '../../deploy/trial/safe-update';
import { english } from '../../formats/message';
import { shortList } from '../../observation/swarm-problem';
import { stops } from '../../problems/judgement';
import { StackView } from '../../stack/checks/stack-view';
import type { LoadedStack } from '../../stack/compose/load';
import { YamlEditor } from '../../stack/fixes/yaml/editor';
import { briefOutages } from '../../trials/report/effects';
import { formatDiff, replaceFile } from '../check/fix';

export function listSafeUpdates(proposals: readonly Proposal[]): SafeUpdate[] {
  return proposals.flatMap(({ release, plan }) => {
    if (!plan || !('loaded' in release) || plan.judgements.some(stops)) return [];

    const view = new StackView(release.loaded as LoadedStack, plan.stack);
    const down = new Set(briefOutages(plan).map(({ service }) => service));
    return view.services.flatMap(([key]) => (down.has(view.fullName(key) ?? '') && findSafeUpdate(view, key)) || []);
  });
}

/** Returns one line for the services that get the same settings. */
export function describeSafeUpdates(updates: readonly SafeUpdate[]): string[] {
  const describe = ({ settings, caveats }: SafeUpdate) => {
    const words = settings.map(({ path, value }) =>
      typeof value === 'string' ? `${path.at(-1)}: ${value}` : 'a health check',
    );
    return `${words.join(', ')}. Then ${caveats.map(english).join('; ')}.`;
  };
  return [...Map.groupBy(updates, describe)].map(
    ([text, same]) => `Give ${shortList(same.map(({ service }) => service))} ${text}`,
  );
}

/** Returns each file with its edits. It skips a stack that comes from the standard input. */
function editFiles(updates: readonly SafeUpdate[]) {
  return [...Map.groupBy(updates, ({ source }) => source.name)].flatMap(([file, own]) => {
    const before = own[0]?.source.document;
    if (!before || file === '-') return [];

    const yaml = new YamlEditor(before);
    for (const update of own) applySafeUpdate(yaml, update);
    return yaml.edits().length > 0 ? { file, before, after: yaml.text(), applied: [] } : [];
  });
}

export const listEditedFiles = (updates: readonly SafeUpdate[]): string[] => editFiles(updates).map(({ file }) => file);

/** Returns the edits as a diff. Throws if a file can't be written. */
export function writeSafeUpdates(updates: readonly SafeUpdate[]): string {
  const files = editFiles(updates);
  for (const file of files) replaceFile(file);
  return files.map((file) => formatDiff(file, false)).join('');
}
