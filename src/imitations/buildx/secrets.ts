import { csvFields } from '../../formats/csv';
import { longestSecret } from '../../simulation/daemon/build/secrets';
import type { Cli } from '../../terminal/docker/cli';
import { splitOnce } from '../../terminal/docker/flags/lists';
import { resolvePath } from '../../terminal/docker/paths';
import { readAll } from '../../terminal/docker/prompt';

/** Reads the secrets named by the `--secret` values, and returns them by ID. Throws with buildx's error messages. */
export async function readSecrets({ process }: Cli, values: readonly string[]): Promise<Map<string, Uint8Array>> {
  const secrets = new Map<string, Uint8Array>();
  for (const value of values) {
    const options = new Map<string, string>();
    for (const field of csvFields(value)) {
      const [name, text] = splitOnce(field, '=');
      const key = name.toLowerCase().replace(/^source$/, 'src');
      if (text === undefined) throw new Error(`invalid field '${field}' must be a key=value pair`);
      if (!/^(?:type|id|src|env)$/.test(key)) throw new Error(`unexpected key '${key}' in '${field}'`);
      if (key === 'type' && !/^(?:file|env)$/.test(text)) throw new Error(`unsupported secret type "${text}"`);
      options.set(key, text);
    }
    const { type, id, src, env } = Object.fromEntries(options);
    if (!id) throw new Error('secret missing ID');
    // Without a source, the secret's ID names an environment variable if that is set, or else a file.
    const variable = env || (type === 'env' && src) || (!src && process.env[id] !== undefined && id);
    const [file, path] = [src || id, resolvePath(process.cwd, src || id)];
    const isPiped = path === '/dev/stdin';
    if (!variable && !isPiped && !(await process.files.kind(path)))
      throw new Error(`failed to stat ${file}: stat ${file}: no such file or directory`);
    const data = variable
      ? new TextEncoder().encode(process.env[variable] ?? '')
      : await (isPiped ? readAll({ process }) : process.files.read(path));
    if (data.length > longestSecret) throw new Error(`secret ${id} too big. max size 500KiB`);
    secrets.set(id, data);
  }
  return secrets;
}
