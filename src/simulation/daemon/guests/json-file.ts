// Helpers for servers that store JSON from requests in a file.

import { hashText } from '../../runtime/hash';
import type { Process } from '../../unix';
import type { HttpReply } from '../guest';
import { json } from './http';

export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};

/** Returns an object's fields with lower-case names, because Go ignores case in JSON field names. */
export const lowerCaseFields = (value: unknown): Fields =>
  Object.fromEntries(Object.entries(fieldsOf(value)).map(([name, one]) => [name.toLowerCase(), one]));

const isWithin = (value: unknown, depth: number): boolean =>
  typeof value !== 'object' || (depth > 0 && Object.values(value ?? {}).every((one) => isWithin(one, depth - 1)));

/** Parses a text as an object. Returns an empty object if the text is invalid or nested more than 100 levels deep. */
export function parseObjectOrEmpty(text = '', parse: (text: string) => unknown = JSON.parse): Fields {
  try {
    const value = parse(text);
    return isWithin(value, 100) ? fieldsOf(value) : {};
  } catch {
    return {};
  }
}

/**
 * Returns true if files at or below a path may come from a bind-mounted host folder whose contents the simulation
 * doesn't know.
 */
export const isInAssumedMount = ({ machine }: Process, path: string): boolean =>
  (machine?.mounts ?? []).some(
    ({ assumed, target }) => assumed && (`${path}/`.startsWith(`${target}/`) || target.startsWith(`${path}/`)),
  );

/** Stores a server's data in a JSON file. The first line is a checksum, so the rest needs no validation. */
export class JsonFileStore<Data> {
  /** The file's new text, if writing it failed. It stays in memory until the server stops. */
  #unwritten: string | undefined;

  constructor(
    private readonly process: Process,
    private readonly file: string,
    private readonly megabytes: number,
    private readonly first: () => Data,
  ) {}

  /** Lets `work` read and change the data. A change that exceeds the size limit is dropped, with status 507. */
  use(work: (data: Data) => HttpReply): HttpReply {
    const { file, megabytes, process } = this;
    const [sum, before] = (this.#unwritten ?? process.fs.read(file))?.split('\n', 2) ?? [];
    if (sum !== undefined && sum !== String(hashText(before ?? '')))
      return json(500, { error: `the simulation can't read ${file}: remove that file` });
    const data = before ? (JSON.parse(before) as Data) : this.first();
    const reply = work(data);
    const after = JSON.stringify(data);
    if (after === before) return reply;
    if (after.length > megabytes * 1e6)
      return json(507, { error: `the simulation keeps ${megabytes} MB for this server: nothing was changed` });
    this.#unwritten = `${hashText(after)}\n${after}\n`;
    try {
      process.fs.write(file, this.#unwritten);
      this.#unwritten = undefined;
    } catch {
      // Ignores the failed write. A real server wouldn't have started with an unwritable folder, but the simulation may
      // have guessed the folder's owner wrongly.
    }
    return reply;
  }
}
