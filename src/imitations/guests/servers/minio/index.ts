import type { Guest } from '../../../../simulation/daemon/guest';
import { failedStartWith, startLog } from '../../../../simulation/daemon/guests/start';
import { mc } from './mc';
import { minioLog, minioTrouble, openMinio } from './minio';

export const minio: Guest = {
  servers: {
    minio: {
      open: ({ process, argv }) => openMinio(process, argv),
      check: ({ process }) => failedStartWith(minioTrouble(process)),
      log: startLog((usual, { process }) => minioLog(usual, process.argv)),
    },
  },
  programs: { mc },
};
