import type { Mount } from '../../../api';

/** Throws for task mounts that the node's executor rejects before the engine sees them (ORCH-115). */
export function checkMounts(mounts: readonly Mount[]): void {
  for (const { Type, Source = '', Target = '' } of mounts) {
    if (!Target.startsWith('/')) throw new Error(`invalid mount target, must be an absolute path: ${Target}`);
    const absolute = Source.startsWith('/');
    if (Type === 'bind' && !absolute) throw new Error(`invalid bind mount source, must be an absolute path: ${Source}`);
    if (Type === 'volume' && absolute) {
      throw new Error(`invalid volume mount source, must not be an absolute path: ${Source}`);
    }
    if (Type === 'tmpfs' && Source !== '') throw new Error('invalid tmpfs source, source must be empty');
  }
}
