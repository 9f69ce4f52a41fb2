// Finds a stack's secrets and configs in the swarm.
import type { ComposeFileObject } from '../../stack/compose/types';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { FileFacts } from '../in-files';

export interface DeclaredObject {
  readonly kind: 'secrets' | 'configs';
  readonly key: string;
  readonly object: ComposeFileObject;
  readonly existing: { readonly Name: string; readonly Data?: string } | undefined;
}

/** Lists the declared secrets and configs of each kind that the swarm's description has. Their names are known. */
export function findRunningObjects({ view, cluster }: FileFacts): DeclaredObject[] {
  return (['secrets', 'configs'] as const).flatMap((kind) => {
    const running = cluster?.[kind];
    if (!running) return [];

    return Object.entries(view.config[kind]).flatMap(([key, object]) => {
      const name = object.name ?? (view.name === undefined ? undefined : `${view.name}_${key}`);
      if (hasUnknownPart(name)) return [];

      // If the stack's name is unknown, match the object by the suffix of its name.
      const found = running.find(({ Spec }) =>
        name === undefined ? Spec.Name.endsWith(`_${key}`) : Spec.Name === name,
      );
      return { kind, key, object, existing: found?.Spec };
    });
  });
}
