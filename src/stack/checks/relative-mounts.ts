import { hasUnknownPart } from '../compose/unknown';
import { isMap } from '../yaml/values';
import type { StackView } from './stack-view';

/** Returns the bind mounts whose source is written as a relative path. `file` is the absolute one. */
export function listRelativeMounts(stack: StackView) {
  return stack.services.flatMap(([service, { volumes = [] }]) =>
    volumes.flatMap((mount) => {
      const { type, source: file } = mount;
      if (type !== 'bind' || !file || hasUnknownPart(file) || file.includes('{{')) return [];

      const { view, path } = stack.itemOf(service, 'volumes', mount);
      const written = view.at(path);
      const [name = ''] = String(isMap(written) ? written.source : written).split(':');
      return name.startsWith('.') ? { file, name, view, path } : [];
    }),
  );
}
