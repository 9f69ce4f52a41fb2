// Scripts whose first line names a text tool: `#!/usr/bin/awk -f`.

/** Tools that read a script's file as they read any other. */
export const readsScripts = /^(?:[gmn]?awk|bc|cat|jq|sed|tail)$/;

/** The command of a first line for such a tool, or for `env -S` with more than a shell. The kernel gives all behind the name as one word. */
export function toolOf(content: string): string[] | undefined {
  const [, name = '', rest = ''] = /^#![ \t]*(?:\S*\/)?(\S+)[ \t]*(.*)/.exec(content) ?? [];
  const word = rest.trimEnd();
  const isTool =
    name === 'env'
      ? /^-i?S(?!\s+\S*sh(?:\s|$))/.test(word) || readsScripts.test(word.split(' ')[0]!)
      : readsScripts.test(name);
  return isTool ? [name, ...(word === '' ? [] : [word])] : undefined;
}
