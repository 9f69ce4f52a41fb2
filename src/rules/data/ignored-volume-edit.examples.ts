import { stringify } from 'yaml';
import { loadStack } from '../../stack/compose/load';
import { table } from '../testing/table';
import { ignoredVolumeEdit } from './ignored-volume-edit';
import { nfsOptions } from './testing/files';
import type { ChangeInput } from './testing/swarm';
import { inChange, localVolume, mounting, onFileServer, update } from './testing/swarm';

/** `volume` is the declaration of the volume `rows` in the deployed file. */
function findEdits({ volume, ...change }: ChangeInput & { readonly volume: object }): string[] {
  const text = stringify({
    services: { db: { image: 'postgres:17' } },
    volumes: { rows: { name: 'rows', ...volume } },
  });
  const loaded = loadStack({ files: [{ name: 'shop.yml', text }], folder: '/repo', env: {} });
  return inChange(ignoredVolumeEdit)({ ...change, facts: { loaded, ...change.facts } });
}

export const tables = [
  table(
    findEdits,
    ['a mounted volume gets options', { ...update, volume: { driver_opts: nfsOptions } }, 'driver_opts.type'],
    ['it has them already', mounting(onFileServer)],
    ['it gets a new name too', { volume: { name: 'rows-nfs' } }],
    ['it gets only another driver', { volume: { driver: 'rclone', driver_opts: undefined } }, 'settings: driver.'],
    ['it becomes external', { ...mounting(onFileServer), volume: { external: true, driver_opts: undefined } }],
    ['only the manager has it', { ...mounting(), cluster: { volumes: [localVolume] } }, 'driver_opts.type'],
    ['Docker refuses the files', { facts: { isTried: false } }],
  ),
];
