import fs from 'node:fs';
import path from 'node:path';
import { attempt } from '../../api/errors';
import { stateFolder } from '../../client/node/home';
import { makeFolder } from '../../simulation/engine/listeners/make-folder';
import { writeWholeSync } from '../../simulation/engine/listeners/write-whole';
import type { HistoryStore } from '../../simulation/unix/line-editor/history';
import { History } from '../../simulation/unix/line-editor/history';
import { complete } from '../../terminal/completion';
import { Session } from '../../terminal/session/session';
import type { ShellMachine } from '../../terminal/shell/machine';

/**
 * Stores the shell's history in the user's state folder. If that isn't writable, the history lasts only for this
 * session.
 */
function historyFile(): HistoryStore {
  const file = path.join(stateFolder(), 'history.json');
  return {
    load() {
      const entries: unknown = attempt(() => JSON.parse(fs.readFileSync(file, 'utf8')));
      return Array.isArray(entries) ? entries.filter((entry): entry is string => typeof entry === 'string') : [];
    },
    save(entries) {
      try {
        makeFolder(path.dirname(file), 0o700);
        writeWholeSync(file, JSON.stringify(entries), { mode: 0o600, fsync: false });
      } catch {
        // The shell works without a saved history.
      }
    },
  };
}

/** Runs an interactive shell on the program's terminal, and returns its exit status. */
export async function interactive(
  machine: ShellMachine,
  options: { readonly env: Readonly<Record<string, string>>; readonly cwd: string; readonly place: string },
): Promise<number> {
  const { stdin, stdout } = process;
  const size = () => ({ columns: stdout.columns || 80, rows: stdout.rows || 24 });
  let session: Session | undefined;
  const typed = (text: string): void => session?.type(text);
  const resized = (): void => session?.resize(size());
  stdin.setRawMode(true);
  stdin.setEncoding('utf8');
  stdin.on('data', typed);
  stdout.on('resize', resized);
  try {
    return await new Promise<number>((resolve) => {
      session = new Session(machine, {
        env: options.env,
        cwd: options.cwd,
        size: size(),
        history: new History(historyFile()),
        place: () => options.place,
        write: (text) => void stdout.write(text),
        complete: (text, at, shell) => complete(text, at, shell, machine),
        ended: resolve,
      });
    });
  } finally {
    stdin.off('data', typed);
    stdout.off('resize', resized);
    stdin.setRawMode(false);
    stdin.pause();
  }
}
