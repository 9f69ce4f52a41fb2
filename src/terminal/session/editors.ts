import { bytesOf, contentOf } from '../../formats/octets';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { noEditorHint } from '../../simulation/unix/programs/for-person';
import type { HostProgram } from '../host-process';
import type { Edit } from '../shell/machine';

/**
 * Returns the editor commands that tutorials use, such as `nano` and `vi`. All call `edit`, or without it explain how
 * to write a file.
 */
export function editorPrograms(edit: Edit | undefined): Record<string, HostProgram> {
  return Object.fromEntries(['editor', 'nano', 'vi', 'vim'].map((name) => [name, editor(name, edit)]));
}

const editor =
  (name: string, edit: Edit | undefined): HostProgram =>
  async ({ args, cwd, files, signal, stderr, stdin }) => {
    const say = (line: string): void => stderr.write(`${line}\n`);
    const refuse = (why: string): number => {
      say(`${name}: ${why}`);
      return 1;
    };
    const names = args.filter((word) => !/^[+-]/.test(word));
    if (!edit) return refuse(noEditorHint(args));
    if (!stdin.isTerminal || args.some((word) => /^(?:-c|--cmd|\+\D.*)$/.test(word)))
      return refuse('this shell opens files for you, and runs no commands of editors');
    if (names.length === 0) return refuse('name the file that you want to edit');
    for (const given of names) {
      const path = normalizePath(given, cwd);
      const [kind, folder] = [await files.kind(path), normalizePath('..', path)];
      if (kind === 'directory') return refuse(`"${given}" is a directory`);
      if ((await files.kind(folder)) !== 'directory') return refuse(`Directory '${folder}' does not exist`);
      const content = kind ? await files.read(path) : new Uint8Array();
      // Undo the CRLF that an editor on Windows gives a new file, and end the last line with a newline as vi and nano
      // do.
      const isUnix = !content.includes(13);
      const save = (saved: Uint8Array): Promise<void> => {
        const text = isUnix ? contentOf(saved).replaceAll('\r\n', '\n') : contentOf(saved);
        return files.write(path, bytesOf(text === '' || text.endsWith('\n') ? text : `${text}\n`));
      };
      await edit({ path, content, save, say }, signal);
      if (signal.aborted) return 130;
    }
    return 0;
  };
