import { normalizePath } from '../../../../simulation/unix/files/file-system';
import type { Process } from '../../../../simulation/unix/process';

/** The limits on a program's own modules: the number of files, and their total size in characters. */
const most = { files: 200, size: 2 ** 20 };

/** Yields the Python files under a folder, except `main`, until a limit on their number or size is reached. */
export function* programFiles(
  { fs }: Process,
  folder: string,
  main?: string,
): Generator<readonly [path: string, text: string]> {
  const folders = [folder];
  let [files, size] = [0, 0];
  for (const one of folders) {
    for (const name of fs.list(one)) {
      const path = normalizePath(name, one);
      if (path === main || /(?:^|\/)(?:\.|node_modules|__pycache__|venv)/.test(name)) continue;
      if (fs.isFolder(path)) folders.push(path);
      else if (name.endsWith('.py')) {
        const text = fs.read(path) ?? '';
        size += text.length;
        if (++files > most.files || size > most.size) return;
        yield [path, text];
      }
    }
  }
}

/** Returns a program's source, joined with that of the local modules that it imports. */
export function wholeProgram({ fs }: Process, file: string): string {
  const folder = file.replace(/\/[^/]*$/, '');
  const files = [file];
  const texts: string[] = [];
  for (const one of files) {
    const text = fs.read(one) ?? '';
    texts.push(text);
    for (const [, from = '', names = ''] of text.matchAll(
      /^[ \t]*(?:from[ \t]+([\w.]+)[ \t]+)?import[ \t]+([\w., ]+)/gm,
    )) {
      const modules = names.split(',').map((name) => name.trim().split(/\s/)[0]!);
      for (const module of from === '' ? modules : [from, ...modules.map((name) => `${from}.${name}`)]) {
        const place = normalizePath(module.replaceAll('.', '/'), folder);
        for (const path of [`${place}.py`, `${place}/__init__.py`])
          if (!files.includes(path) && files.length < most.files && fs.exists(path)) files.push(path);
      }
    }
  }
  return texts.join('\n');
}
