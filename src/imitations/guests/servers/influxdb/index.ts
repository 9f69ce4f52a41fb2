import type { Guest } from '../../../../simulation/daemon/guest';
import { outsideBuilds } from '../../../../simulation/daemon/guests/tools';
import { influxClient } from './client';
import { Influxdb } from './influxdb';

export const influxdb: Guest = {
  servers: { influxdb: { open: ({ process }) => new Influxdb(process) } },
  command: outsideBuilds(
    ({ argv, name }, { env }) =>
      name === 'influx' && env?.some((pair) => pair.startsWith('INFLUXDB_VERSION=1.')) && influxClient(argv),
  ),
};
