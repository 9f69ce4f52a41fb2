import fs from 'node:fs/promises';
import path from 'node:path';
import { NamedBranches } from '../journal/branches';
import { FileSink } from './file-sink';

/** Stores abandoned histories beside the journal, as `<journal>.branch-<from>-<until>-<number>`. */
export class BranchFiles extends NamedBranches {
  constructor(journal: string) {
    const folder = path.dirname(path.resolve(journal));
    const prefix = `${path.basename(journal)}.branch-`;
    const file = (name: string) => path.join(folder, `${prefix}${name}`);
    super({
      async names() {
        const all = await fs.readdir(folder).catch(() => []);
        return all.flatMap((name) => (name.startsWith(prefix) ? [name.slice(prefix.length)] : []));
      },
      read: (name) => fs.readFile(file(name), 'utf8').catch(() => undefined),
      async write(name, lines) {
        const sink = new FileSink(file(name));
        await sink.replace(lines).finally(() => sink.close());
      },
      remove: (name) => fs.rm(file(name), { force: true }),
    });
  }
}
