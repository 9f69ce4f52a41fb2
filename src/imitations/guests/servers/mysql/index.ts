import type { Guest, GuestServer, Lock } from '../../../../simulation/daemon/guest';
import { optionValue } from '../../../../simulation/unix/option-value';
import { dataFolder } from '../sql/files';
import { serverLines } from '../sql/mysql-settings';
import { sqlServer } from '../sql/start';
import { mysql, mysqladmin, mysqldump } from './clients';

function ofMysql(folder: string): Lock {
  const error = (thread: number, text: string) => `{{time %Y-%m-%dT%H:%M:%S.%6NZ}} ${thread} [ERROR] ${text}`;
  const waiting = error(1, '[MY-012574] [InnoDB] Unable to lock ./ibdata1 error: 11');
  const last = [
    error(1, "[MY-012596] [InnoDB] Error number 11 means 'Resource temporarily unavailable'"),
    error(1, "[MY-012215] [InnoDB] Cannot open datafile './ibdata1'"),
    error(0, '[MY-010119] [Server] Aborting'),
  ];
  return { folder, tries: 100, waiting, repeats: true, last, exitCode: 1 };
}

function ofMariadb(folder: string): Lock {
  const error = (text: string) => `{{time %Y-%m-%d %_H:%M:%S}} 0 [ERROR] ${text}`;
  const waiting = error(
    `mariadbd: Can't lock aria control file '${folder}/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds`,
  );
  const last = [
    "Plugin 'Aria' registration as a STORAGE ENGINE failed.",
    'InnoDB: Unable to lock ./ibdata1 error: 11',
    'Aborting',
  ];
  return { folder, tries: 30, waiting, last: last.map(error), exitCode: 1 };
}

const server: GuestServer = {
  ...sqlServer('mysql'),
  lock: (process) =>
    (process.env.has('MARIADB_VERSION') ? ofMariadb : ofMysql)(
      optionValue(process.argv, '--datadir') ?? dataFolder('mysql', process),
    ),
  settings: (process) => serverLines(process).map((line) => line.replace(/ *= */, '=')),
};

export const mysqlAndMariadb: Guest = {
  servers: { mysql: server },
  programs: { mariadb: mysql, 'mariadb-admin': mysqladmin, 'mariadb-dump': mysqldump, mysql, mysqladmin, mysqldump },
  shortFlags: { mysqld: /^(?:-V|--validate-config)$/, mariadbd: /^-V$/ },
};
