import type { Guest } from '../../../../simulation/daemon/guest';
import { startLog } from '../../../../simulation/daemon/guests/start';
import { fpmLog, PhpFpm } from './server';

export const phpFpm: Guest = {
  servers: {
    'php-fpm': {
      open: ({ process }) => new PhpFpm(process),
      log: startLog((usual, { process }) => fpmLog(usual, process)),
    },
  },
  shortFlags: { 'php-fpm': /^-[tvmih]$/ },
};
