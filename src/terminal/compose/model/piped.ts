import { absolute } from '../../../stack/compose/paths';
import { readAll } from '../../docker/prompt';
import type { HostFiles, HostProcess } from '../../host-process';

/** The machine's files. Where `given` has the name `-`, the command's input stands in place of that file. */
export function withPipedFile(process: HostProcess, given: readonly string[]): HostFiles {
  const { files, cwd } = process;
  if (!given.includes('-')) return files;
  const isPiped = (path: string) => path === absolute(cwd, '-');
  let piped: Promise<Uint8Array> | undefined;
  return {
    ...files,
    kind: async (path) => (isPiped(path) ? 'file' : files.kind(path)),
    read: (path) => {
      if (!isPiped(path)) return files.read(path);
      // The input comes only once.
      piped ??= readAll({ process });
      return piped;
    },
  };
}
