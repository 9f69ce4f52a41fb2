// An assumption can give two different settings the same form. A plan still lists the edit, as the files have it.
import { isEqual } from 'es-toolkit/predicate';
import type { FieldChange, ServiceChange } from '../../../stack/compare/compare-stack';
import { changedFields } from '../../../stack/compare/compare-stack';
import { wantedSpec } from '../../../stack/convert/wanted-spec';
import type { StackContext } from '../../plan/context';

/** True for the settings that `repositoryFitter` may rewrite. */
const isFitted = ({ path: [key, part] }: FieldChange): boolean =>
  ['volumes', 'volume', 'command'].includes(String(key)) || part === 'placement';

/** `changes` compare the fitted forms of a stack and of its base. */
export function restoreWrittenChanges(changes: readonly ServiceChange[], options: StackContext): ServiceChange[] {
  const { stack, loaded, unfitted: after, earlier, showValues = false } = options;
  const former = earlier?.stacks.find((old) => old.stack === stack);
  const before = former?.unfitted;
  const byService = new Map(changes.map((change) => [change.service, change]));
  if (!before || !after) return [...changes];

  for (const [service, written] of Object.entries(after.services)) {
    const old = before.services[service];
    const isAsWritten =
      isEqual(written, loaded.config.services[service]) && isEqual(old, former.loaded.config.services[service]);
    if (!old || isAsWritten || byService.get(service)?.change === 'create') continue;

    const specs = [wantedSpec(service, before, stack), wantedSpec(service, after, stack)] as const;
    const edits = changedFields(...specs, after, stack, new Map(), showValues).filter(isFitted);
    const others = byService.get(service)?.fields.filter((field) => !isFitted(field)) ?? [];
    if (edits.length > 0) byService.set(service, { service, change: 'update', fields: [...others, ...edits] });
  }
  return [...byService.values()];
}
