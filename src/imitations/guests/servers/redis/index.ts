import type { Guest, GuestServer } from '../../../../simulation/daemon/guest';
import { failedStartWith, isOfficial, mayHaveCustomFiles, rootLacks } from '../../../../simulation/daemon/guests/start';
import { redisCli } from './cli';
import { settingsFileOf } from './files';
import { protocol } from './protocol';
import { Redis } from './redis';

const hasSettings = (argv: readonly string[]): boolean => argv.some((word) => /^--|\.conf$/.test(word));

const server: GuestServer = {
  open: ({ process, argv }) => new Redis(process, argv),
  works: (process) =>
    Boolean(
      process.argv.some((word) => /^--(?:replicaof|slaveof|cluster-enabled)|sentinel/.test(word)) ||
        settingsFileOf(process.argv) ||
        (process.argv[0]?.startsWith('/opt/bitnami/') && process.env.has('REDIS_MASTER_HOST')),
    ),
  check(host, start) {
    const { container, process } = host;
    const mayFail = process.argv.some(
      (word) => word === '--requirepass' || (word.endsWith('sentinel') && mayHaveCustomFiles(container)),
    );
    const trouble = mayFail && new Redis(process).trouble;
    if (trouble || !isOfficial(host, start, 'redis') || !rootLacks(host, 'SETUID', 'SETGID'))
      return failedStartWith(trouble);
    // Redis keeps running as root if a shell starts it, and from version 8 on also if it can't switch users.
    const stays = container.argv.includes('-c') || Number.parseInt(process.env.get('REDIS_VERSION') ?? '', 10) >= 8;
    return failedStartWith(!stays && 'error: failed switching to "redis": operation not permitted\n');
  },
  // Adapts the log to the server's settings, and to its process ID if a shell started it.
  log(usual, { process, argv = process.argv }, part) {
    const { commandPid, pid } = process;
    const own = part === 'logs' && usual && hasSettings(process.argv) ? new Redis(process).startLog(usual) : usual;
    const text = pid === commandPid ? own : own.replace(/^1(?=:)|(?<=pid=)1\b/gm, `${pid}`);
    return hasSettings(argv) ? new Redis(process, argv).logged(text) : text;
  },
  end: ({ process, argv }, isAsked) => new Redis(process, argv).files.end(isAsked),
  runsSideBySide: true,
};

export const redis: Guest = {
  servers: { redis: server },
  programs: { 'keydb-cli': redisCli, 'redis-cli': redisCli, 'valkey-cli': redisCli },
  protocol,
  shortFlags: { 'redis-server': /^-[vh]$/, 'valkey-server': /^-[vh]$/ },
  // Shows Redis's address in its process title, unless a configuration file makes the address unknown.
  titles: (program, argv) =>
    program === 'redis-server' && (argv[1] ?? '--').startsWith('--')
      ? { own: [argv[0]!, `*:${/--port (\d+)/.exec(argv.join(' '))?.[1] ?? 6379}`] }
      : undefined,
};
