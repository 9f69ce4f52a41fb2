import type { FileTarget } from '../../../api';
import { csvFields } from '../../../formats/csv';
import { parseGoUint } from '../../../formats/go-numbers';
import { splitOnce } from './lists';

/** A reference to a secret or config by name, with the file that it is mounted as. */
export interface FileReference {
  readonly name: string;
  readonly file: FileTarget;
}

/**
 * Parses a `--secret` or `--config` value such as `site.key` or `source=site,target=/etc/site,mode=0400`. Throws with
 * Docker's error message.
 */
export function parseReference(kind: 'secret' | 'config', text: string): FileReference {
  const fields = csvFields(text);
  let name = '';
  let file: FileTarget = { Name: '', UID: '0', GID: '0', Mode: 0o444 };
  if (fields.length === 1 && !fields[0]!.includes('='))
    return { name: fields[0]!, file: { ...file, Name: fields[0]! } };
  for (const field of fields) {
    const [key, value] = splitOnce(field, '=');
    if (value === undefined || key === '') throw new Error(`invalid field '${field}' must be a key=value pair`);
    const word = key.toLowerCase();
    if (word === 'source' || word === 'src') name = value;
    else if (word === 'target') file = { ...file, Name: value };
    else if (word === 'uid') file = { ...file, UID: value };
    else if (word === 'gid') file = { ...file, GID: value };
    else if (word === 'mode') file = { ...file, Mode: mode(value) };
    else throw new Error(`invalid field in ${kind} request: ${key}`);
  }
  if (name === '') throw new Error('source is required');
  return { name, file: file.Name === '' ? { ...file, Name: name } : file };
}

function mode(value: string): number {
  try {
    return parseGoUint(value, 32);
  } catch (error) {
    throw new Error(`invalid mode specified: ${(error as Error).message}`);
  }
}
