import { toAbsolutePath } from '../../../stack/compose/paths';
import { readAll } from '../../../terminal/docker/prompt';
import type { HostFiles, HostProcess } from '../../../terminal/host-process';

/** Returns the machine's files. If `given` contains `-`, reading the file of that name reads standard input. */
export function withPipedFile(process: HostProcess, given: readonly string[]): HostFiles {
  const { files, cwd } = process;
  if (!given.includes('-')) return files;
  const isPiped = (path: string) => path === toAbsolutePath(cwd, '-');
  let piped: Promise<Uint8Array> | undefined;
  return {
    ...files,
    kind: async (path) => (isPiped(path) ? 'file' : files.kind(path)),
    read: (path) => {
      if (!isPiped(path)) return files.read(path);
      // Standard input can be read only once, so cache it.
      piped ??= readAll({ process });
      return piped;
    },
  };
}
