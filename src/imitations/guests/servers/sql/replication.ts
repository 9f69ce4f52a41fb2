import type { Process } from '../../../../simulation/unix';
import { hostAddresses } from '../../../../simulation/unix';
import { databaseQuery } from '../../../../simulation/unix/programs/http/http';
import type { SqlResult } from './client';
import { mysqlSetting } from './mysql-settings';
import type { Reader, Value } from './reader';
import type { BinaryLog, Data } from './tables';

/** The data that a MySQL source sends to its replicas. */
interface Source extends Pick<Data, 'databases' | 'users'> {
  readonly log: BinaryLog;
}

/** Returns the server's position in its binary log, or undefined if binary logging is off. */
export function binaryLog(process: Process, { databases }: Data, version: string): BinaryLog | undefined {
  const given = mysqlSetting(process, 'log_bin');
  const isUsual = !/MariaDB/.test(version) && Number.parseInt(version, 10) >= 8;
  if (given === undefined && !isUsual) return undefined;
  const name = (given || (isUsual ? 'binlog' : `${process.hostname}-bin`)).replace(/^.*\/|\.\w+$/g, '');
  return { file: `${name}.000003`, position: 157 + JSON.stringify(databases).length };
}

/** Updates a MySQL replica with its source's data. */
export function syncReplica(process: Process, data: Data): void {
  const { replica } = data;
  if (!replica?.running) return;
  const { host, port, user, password } = replica;
  const [address] = hostAddresses(process, host);
  const request = databaseQuery('sql', { path: '/source', headers: { user, database: '', authorization: password } });
  const outcome = address === undefined ? undefined : process.http(address, port, request);
  const place = `error connecting to master '${user}@${host}:${port}' - retry-time: 60 retries: 1`;
  if (outcome?.kind !== 'answer' || outcome.headers['content-type'] !== 'application/sql') {
    data.replica = { ...replica, error: `${place} message: Can't connect to MySQL server on '${host}:${port}' (111)` };
    return;
  }
  const answer = JSON.parse(outcome.body) as Source | string;
  if (typeof answer === 'string') {
    data.replica = { ...replica, error: `${place} message: ${answer.replace(/^ERROR [^:]*: /, '')}` };
    return;
  }
  const { error: _, ...rest } = replica;
  data.replica = { ...rest, log: answer.log };
  const { mysql = {} } = data.databases;
  for (const name of Object.keys(data.databases)) delete data.databases[name];
  Object.assign(data.databases, answer.databases, { mysql });
  for (const [name, secret] of Object.entries(answer.users)) data.users[name] ??= secret;
}

const usualNames =
  'Slave_IO_State Master_Host Master_User Master_Port Connect_Retry Master_Log_File Read_Master_Log_Pos Relay_Log_File Relay_Log_Pos Relay_Master_Log_File Slave_IO_Running Slave_SQL_Running Replicate_Do_DB Replicate_Ignore_DB Replicate_Do_Table Replicate_Ignore_Table Replicate_Wild_Do_Table Replicate_Wild_Ignore_Table Last_Errno Last_Error Skip_Counter Exec_Master_Log_Pos Relay_Log_Space Until_Condition Until_Log_File Until_Log_Pos Master_SSL_Allowed Master_SSL_CA_File Master_SSL_CA_Path Master_SSL_Cert Master_SSL_Cipher Master_SSL_Key Seconds_Behind_Master Master_SSL_Verify_Server_Cert Last_IO_Errno Last_IO_Error Last_SQL_Errno Last_SQL_Error Replicate_Ignore_Server_Ids Master_Server_Id'.split(
    ' ',
  );

const yesOrNo = (text: string): string => (text === '0' ? 'No' : 'Yes');

/**
 * The options of `CHANGE MASTER` that only affect the replica status, each with its status column and an optional
 * formatter.
 */
const options: Readonly<Record<string, readonly [column: string, show?: (text: string) => string]>> = {
  auto_position: ['Auto_Position'],
  connect_retry: ['Connect_Retry'],
  ssl: ['Master_SSL_Allowed', yesOrNo],
  ssl_ca: ['Master_SSL_CA_File'],
  ssl_capath: ['Master_SSL_CA_Path'],
  ssl_cert: ['Master_SSL_Cert'],
  ssl_cipher: ['Master_SSL_Cipher'],
  ssl_key: ['Master_SSL_Key'],
  ssl_verify_server_cert: ['Master_SSL_Verify_Server_Cert', yesOrNo],
  use_gtid: ['Using_Gtid', (text) => text.toLowerCase().replace(/(?<![a-z])[a-z]/g, (first) => first.toUpperCase())],
};

/**
 * Builds the result of `SHOW SLAVE STATUS` or `SHOW REPLICA STATUS`. GTID columns appear once an option has set them.
 */
function statusOf({ replica }: Data, hostname: string, isNew: boolean): SqlResult {
  const names = [...new Set([...usualNames, ...Object.keys(replica?.shown ?? {})])];
  const columns = names.map((name) =>
    isNew ? name.replaceAll('Slave', 'Replica').replaceAll('Master', 'Source') : name,
  );
  if (!replica) return { columns, rows: [] };
  const { host, port, user, running, error, log } = replica;
  const isFollowing = running && error === undefined;
  const position = log?.position ?? 4;
  const values: Readonly<Record<string, Value>> = {
    Slave_IO_State: isFollowing
      ? `Waiting for ${isNew ? 'source' : 'master'} to send event`
      : running
        ? 'Connecting to master'
        : '',
    Master_Host: host,
    Master_User: user,
    Master_Port: port,
    Connect_Retry: 60,
    Master_Log_File: log?.file ?? '',
    Read_Master_Log_Pos: position,
    Relay_Log_File: `${hostname}-relay-bin.000002`,
    Relay_Log_Pos: position + 163,
    Relay_Master_Log_File: log?.file ?? '',
    Slave_IO_Running: isFollowing ? 'Yes' : running ? 'Connecting' : 'No',
    Slave_SQL_Running: running ? 'Yes' : 'No',
    Exec_Master_Log_Pos: position,
    Relay_Log_Space: position + 381,
    Until_Condition: 'None',
    Master_SSL_Allowed: 'No',
    Master_SSL_Verify_Server_Cert: 'No',
    Seconds_Behind_Master: isFollowing ? 0 : null,
    Last_IO_Errno: error === undefined ? 0 : 2003,
    Last_IO_Error: error ?? '',
    Master_Server_Id: 1,
    ...replica.shown,
  };
  const isCount = /Errno|Counter|_Pos$/;
  return { columns, rows: [names.map((name) => (name in values ? values[name]! : isCount.test(name) ? 0 : ''))] };
}

/** Runs MySQL's replication statements. Returns undefined for all others. */
export function replicate(reader: Reader, data: Data, process: Process, version: string): SqlResult | undefined {
  const done: SqlResult = { tag: 'OK 0' };
  const rest = (): string => {
    const { at } = reader;
    reader.skipStatement();
    return reader.since(at);
  };
  for (const status of ['show master status', 'show binary log status', 'show binlog status'])
    if (reader.take(status)) {
      const log = binaryLog(process, data, version);
      return {
        columns: [
          'File',
          'Position',
          'Binlog_Do_DB',
          'Binlog_Ignore_DB',
          ...(/MariaDB/.test(version) ? [] : ['Executed_Gtid_Set']),
        ],
        rows: log ? [[log.file, log.position, '', '', ...(/MariaDB/.test(version) ? [] : [''])]] : [],
      };
    }
  if (reader.take('show slave status') || reader.take('show all slaves status'))
    return statusOf(data, process.hostname, false);
  if (reader.take('show replica status')) return statusOf(data, process.hostname, !/MariaDB/.test(version));
  if (reader.take('change master to') || reader.take('change replication source to')) {
    const text = rest();
    const value = (name: string): string | undefined =>
      new RegExp(`(?:master|source)_${name}\\s*=\\s*(?:'([^']*)'|(\\w+))`, 'i')
        .exec(text)
        ?.slice(1)
        .find((one) => one !== undefined);
    const { host = '', port = 3_306, user = '', password = '', shown } = data.replica ?? {};
    const given = Object.entries(options).flatMap(([name, [column, show = String]]) => {
      const text = value(name);
      return text === undefined ? [] : [[column, show(text)] as const];
    });
    data.replica = {
      host: value('host') ?? host,
      port: Number(value('port') ?? port),
      user: value('user') ?? user,
      password: value('password') ?? password,
      running: false,
      shown: { ...shown, ...Object.fromEntries(given) },
    };
    return done;
  }
  for (const word of ['slave', 'replica', 'all slaves'])
    for (const action of ['start', 'stop', 'reset'])
      if (reader.take(`${action} ${word}`)) {
        const isAll = /\ball\b/i.test(rest());
        if (action === 'reset' && isAll) delete data.replica;
        else if (data.replica) data.replica = { ...data.replica, running: action === 'start' };
        syncReplica(process, data);
        return done;
      }
  if (reader.take('reset master') || reader.take('reset binary logs and gtids')) {
    rest();
    return done;
  }
  return undefined;
}
