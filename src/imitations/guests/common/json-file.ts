// Helps servers that keep JSON from requests in a file.

import type { HttpReply } from '../../../simulation/daemon/guest';
import { hashText } from '../../../simulation/runtime/hash';
import type { Process } from '../../../simulation/unix';
import { json } from './http';

export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};

/** The fields with their names in lower case, as Go reads the names in any case. */
export const lowered = (value: unknown): Fields =>
  Object.fromEntries(Object.entries(fieldsOf(value)).map(([name, one]) => [name.toLowerCase(), one]));

const isWithin = (value: unknown, depth: number): boolean =>
  typeof value !== 'object' || (depth > 0 && Object.values(value ?? {}).every((one) => isWithin(one, depth - 1)));

/** The object in a text. It is empty for a text with a mistake, and for one with more than 100 levels. */
export function objectIn(text = '', parse: (text: string) => unknown = JSON.parse): Fields {
  try {
    const value = parse(text);
    return isWithin(value, 100) ? fieldsOf(value) : {};
  } catch {
    return {};
  }
}

/** Whether a machine that is assumed may have put any file at a path, or below it. */
export const isAssumed = ({ machine }: Process, path: string): boolean =>
  (machine?.mounts ?? []).some(
    ({ assumed, target }) => assumed && (`${path}/`.startsWith(`${target}/`) || target.startsWith(`${path}/`)),
  );

/** A server's data in a file. The first line is a checksum, which vouches for the form of the rest. */
export class Kept<Data> {
  /** The text that the server wasn't allowed to write. It lasts as long as the server. */
  #unwritten: string | undefined;

  constructor(
    private readonly process: Process,
    private readonly file: string,
    private readonly megabytes: number,
    private readonly first: () => Data,
  ) {}

  /** Lets `work` read and change the data. A change that exceeds the limit is dropped and refused. */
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
      // A real server wouldn't have started, but the folder's owner may be a guess of the simulation.
    }
    return reply;
  }
}
