// PostgreSQL's physical replication slots. Each is stored as a folder beside the data, so standbys don't copy it.
import type { Process } from '../../../../simulation/unix';
import type { Value } from './reader';
import { SqlError } from './reader';
import type { Standby } from './standby';

export class Slots {
  constructor(
    private readonly fs: Process['fs'],
    private readonly folder: string,
    private readonly standbys: () => readonly Standby[],
  ) {}

  get names(): readonly string[] {
    return this.fs.isFolder(this.folder) ? this.fs.list(this.folder) : [];
  }

  /** Runs an SQL function that creates or drops a slot. Returns undefined for other functions. */
  readonly call = (name: string, [first, ...more]: readonly Value[]): Value | undefined => {
    const makes = name === 'pg_create_physical_replication_slot';
    if ((!makes && name !== 'pg_drop_replication_slot') || first === undefined || more[1]) return undefined;
    const slot = String(first);
    if (makes && !/^[a-z\d_]+$/.test(slot))
      throw new SqlError(
        `replication slot name "${slot}" contains invalid character\nHINT:  Replication slot names may only contain lower case letters, numbers, and the underscore character.`,
      );
    if (makes === this.names.includes(slot))
      throw new SqlError(`replication slot "${slot}" ${makes ? 'already exists' : 'does not exist'}`);
    const user = makes ? -1 : this.standbys().findIndex(([, , own]) => own === slot);
    if (user >= 0) throw new SqlError(`replication slot "${slot}" is active for PID ${70 + user}`);
    try {
      if (makes) this.fs.write(`${this.folder}/${slot}/state`, '');
      else this.fs.remove(`${this.folder}/${slot}`);
    } catch (error) {
      throw new SqlError(`could not write "pg_replslot/${slot}": ${(error as Error).message}`);
    }
    return makes ? `(${slot},${more[0] ? '0/3000028' : ''})` : '';
  };
}
