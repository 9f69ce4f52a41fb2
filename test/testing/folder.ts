import fs from 'node:fs';
import path from 'node:path';

/** Writes files into a new folder. It lasts until the run ends, when test/own-environment.mjs removes it. */
export function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = fs.mkdtempSync(path.join(process.env.TEST_FOLDER!, 'folder-'));

  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  return folder;
}
