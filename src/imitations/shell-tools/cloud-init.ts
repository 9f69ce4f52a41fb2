import { parse } from 'yaml';
import { shellQuoted } from '../../simulation/unix/programs/text/printf';

interface CloudConfig {
  readonly bootcmd?: readonly unknown[];
  readonly runcmd?: readonly unknown[];
  readonly write_files?: readonly Readonly<Record<string, unknown>>[];
}

export const cloudLog = '/var/log/cloud-init-output.log';

const quoted = (value: unknown): string => shellQuoted(String(value ?? ''));

/** Translates the files and commands of a cloud-config into a shell script. Throws if the text isn't a cloud-config. */
export function cloudScript(text: string): string {
  const { bootcmd, write_files, runcmd }: CloudConfig = parse(text, { version: '1.1' }) ?? {};
  if (![bootcmd, write_files, runcmd].every((list) => Array.isArray(list ?? [])))
    throw new Error('bootcmd, write_files and runcmd must be lists');
  const commands = (list?: readonly unknown[]) =>
    (list ?? []).map((one) => (Array.isArray(one) ? one.map(quoted).join(' ') : String(one)));
  const files = (write_files ?? []).map(({ path, content, encoding, append, permissions }) => {
    const decoded = /^b(?:ase)?64$/.test(String(encoding)) ? '| base64 -d' : '';
    const mode = typeof permissions === 'number' ? permissions.toString(8) : (permissions ?? '644');
    const file = quoted(path);
    return `mkdir -p "$(dirname ${file})"; printf %s ${quoted(content)} ${decoded} ${append ? '>>' : '>'} ${file}; chmod ${quoted(mode)} ${file}`;
  });
  const lines = ['cd /', ...commands(bootcmd), ...files, ...commands(runcmd)];
  return `exec > ${cloudLog} 2>&1 < /dev/null\n${lines.join('\n')}`;
}
