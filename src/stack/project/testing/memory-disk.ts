import type { FolderEntry, ProjectDisk } from '../disk';

/** Returns a disk with these files in the folder `/repo`. */
export function memoryDisk(files: Readonly<Record<string, string>>): ProjectDisk {
  const texts = new Map(Object.entries(files).map(([name, text]) => [`/repo/${name}`, text]));
  const namesIn = (folder: string) =>
    [...texts.keys()].flatMap((path) =>
      path.startsWith(`${folder}/`) ? path.slice(folder.length + 1).split('/', 1) : [],
    );
  const kindOf = (path: string): FolderEntry['kind'] => (texts.has(path) ? 'file' : 'folder');

  return {
    list: async (folder) => [...new Set(namesIn(folder))].map((name) => ({ name, kind: kindOf(`${folder}/${name}`) })),
    stat: async (path) =>
      texts.has(path) || namesIn(path).length > 0
        ? { kind: kindOf(path), size: texts.get(path)?.length ?? 0 }
        : undefined,
    async read(path) {
      if (!texts.has(path)) throw Object.assign(new Error(`${path} is missing`), { code: 'ENOENT' });
      return new TextEncoder().encode(texts.get(path));
    },
    realPath: async (path) => path,
  };
}
