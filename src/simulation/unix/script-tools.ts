// Supports scripts whose shebang line names a text tool, such as `#!/usr/bin/awk -f`.

/** Tools that read a script file like any other file. */
export const readsScripts = /^(?:[gmn]?awk|bc|cat|jq|sed|tail)$/;

/**
 * Returns the command in a shebang line that names a text tool, or `env -S` with something other than a shell. As in
 * the kernel, everything after the name is one argument.
 */
export function shebangTool(content: string): string[] | undefined {
  const [, name = '', rest = ''] = /^#![ \t]*(?:\S*\/)?(\S+)[ \t]*(.*)/.exec(content) ?? [];
  const word = rest.trimEnd();
  const isTool =
    name === 'env'
      ? /^-i?S(?!\s+\S*sh(?:\s|$))/.test(word) || readsScripts.test(word.split(' ')[0]!)
      : readsScripts.test(name);
  return isTool ? [name, ...(word === '' ? [] : [word])] : undefined;
}
