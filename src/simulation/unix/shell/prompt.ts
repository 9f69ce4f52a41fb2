import { hostnameOf } from '../machine';
import type { Shell } from './shell';

/** Expands the backslash escapes in a prompt. `\[` and `\]`, which enclose zero-width text, are removed. */
export function decodedPrompt(text: string, shell: Shell): string {
  const home = shell.variables.text('HOME') ?? '/root';
  const folder =
    shell.cwd === home ? '~' : shell.cwd.startsWith(`${home}/`) ? `~${shell.cwd.slice(home.length)}` : shell.cwd;
  const root = shell.process.user === '' || /^(root|0)(:|$)/.test(shell.process.user);
  const parts: Readonly<Record<string, string>> = {
    w: folder,
    W: folder.slice(folder.lastIndexOf('/') + 1) || '/',
    h: hostnameOf(shell.process).split('.')[0]!,
    H: hostnameOf(shell.process),
    u: shell.process.user || 'root',
    $: root ? '#' : '$',
    n: '\n',
    e: '\x1b',
    a: '\x07',
    '[': '',
    ']': '',
  };
  return text.replace(/\\(?:([0-7]{3})|([wWhHu$nea[\]]))/g, (_, octal: string | undefined, key: string) =>
    octal === undefined ? parts[key]! : String.fromCharCode(Number.parseInt(octal, 8)),
  );
}
