import type { ImageRecord } from '../../../../client/registry/records';
import { memoryDisk } from '../../../../stack/project/testing/memory-disk';
import type { WritableDisk } from '../images-file';

export const record = (digest: string, config: ImageRecord['config'] = {}): ImageRecord => ({
  digest,
  platform: 'linux/amd64',
  platforms: [],
  config,
});

/** Returns a disk with these files in the folder `/repo`. `textOf` reads what a file has now. */
export function writableDisk(files: Readonly<Record<string, string | Uint8Array>> = {}) {
  const bytes = new Map(
    Object.entries(files).map(([name, content]) => [
      `/repo/${name}`,
      typeof content === 'string' ? new TextEncoder().encode(content) : content,
    ]),
  );
  const names = () =>
    memoryDisk(Object.fromEntries([...bytes.keys()].map((path) => [path.slice('/repo/'.length), ''])));

  const disk: WritableDisk = {
    list: (folder) => names().list(folder),
    stat: (path) => names().stat(path),
    realPath: async (path) => path,
    read: async (path) => bytes.get(path) ?? Promise.reject(new Error(`${path} doesn't exist`)),
    write: async (path, content) => void bytes.set(path, content),
  };

  function textOf(name: string): string | undefined {
    const content = bytes.get(`/repo/${name}`);
    return content && new TextDecoder().decode(content);
  }
  return { disk, textOf };
}
