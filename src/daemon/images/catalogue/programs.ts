// Facts about the programs of well-known images. They hold with and without guests.

/** Ports that clients ask when they are not told one. */
export const usualPorts: Readonly<Record<string, number>> = {
  cqlsh: 9042,
  http: 80,
  https: 443,
  mariadb: 3306,
  'mariadb-admin': 3306,
  mongo: 27017,
  mongosh: 27017,
  mysql: 3306,
  mysqladmin: 3306,
  pg_isready: 5432,
  psql: 5432,
  'redis-cli': 6379,
  'valkey-cli': 6379,
  'keydb-cli': 6379,
};

/** Ports of well-known servers, for an image that isn't described and whose command names one. Its usual command has the image's name. */
export const ofServers: ReadonlyMap<string, number> = new Map(
  Object.entries({
    mariadb: 3306,
    mariadbd: 3306,
    memcached: 11211,
    mongo: 27017,
    mongod: 27017,
    mongodb: 27017,
    mysql: 3306,
    mysqld: 3306,
    nginx: 80,
    'php-fpm': 9000,
    postgres: 5432,
    postgresql: 5432,
    redis: 6379,
    'redis-server': 6379,
    valkey: 6379,
    'valkey-server': 6379,
  }),
);

/** The line at which the entry script of an image runs its arguments, and whether bash reads that script. */
export const execLines: Readonly<Record<string, readonly [line: number, isBash?: true]>> = {
  mariadb: [720, true],
  mongo: [420, true],
  mysql: [413, true],
  nginx: [47],
  postgres: [377, true],
};

/** Programs that their makers' images have outside the system's folders. A variable of the image says that it is such an image. */
export const homes: readonly (readonly [variable: string, folder: string, programs: RegExp])[] = [
  ['GOLANG_VERSION', '/usr/local/go/bin', /^go(?:fmt)?$/],
  ['HTTPD_VERSION', '/usr/local/apache2/bin', /^(?:apachectl|htpasswd|httpd)$/],
  ['NGINX_VERSION', '/usr/sbin', /^nginx$/],
  ['NODE_VERSION', '/usr/local/bin', /^(?:corepack|node|npm|npx|yarn)$/],
  ['PHP_VERSION', '/usr/local/bin', /^(?:docker-php-.*|pecl|php)$/],
  ['PYTHON_VERSION', '/usr/local/bin', /^(?:pip|python)3?$/],
  ['REDIS_VERSION', '/usr/local/bin', /^redis-/],
  ['RUBY_VERSION', '/usr/local/bin', /^(?:bundle|gem|irb|rake|ruby)$/],
];

/** These tools ask a server or read its data, and then end. */
export const client =
  /(?:^|[-_])(?:admin|aof|cli|client|dump|dumpall|export|import|rdb|restore|shell|tool)$|ctl$|^(?:bsondump|mariadb-(?:backup|binlog|check|upgrade)|mariabackup|mysql(?:binlog|check|_upgrade)|pgbench|reindexdb|cowsay|cqlsh|createdb|influx|mosquitto_\w+|nodetool)$/;

/** Tools that have their server's name in front, do one piece of work, and end. */
export const serverHelper =
  /^(?:(?:elasticsearch|kibana|logstash|opensearch)-(?:cert(?:gen|util)|encryption-keys|keystore|plugin|(?:re)?set(?:up)?-passwords?|users)|kafka-(?:acls|configs|consumer-groups|storage|topics)(?:\.sh)?|jenkins-plugin-cli|neo4j-admin)$/;

/** Checks and clients with which scripts wait for a container's server. */
export const asksOwnServer =
  /health|^(?:clickhouse-client|cqlsh|cypher-shell|etcdctl|influx|kafka-topics(?:\.sh)?|nodetool|rpk|zkServer\.sh)$/;

/** Tools of databases that would seem to have done their work. */
export const ofDatabases =
  /^(?:bsondump|initdb|mariabackup|mariadb-(?:backup|binlog|check|upgrade)|mongo(?:stat|top)|mysql(?:binlog|check|sh|_upgrade)|pg_basebackup|pgbench|(?:redis|valkey|keydb)-(?:benchmark|check-aof|check-rdb)|reindexdb)$/;

/** Commands that a loop repeats until a database answers. */
export const waitsForServer =
  /^(?:\S*\/)?(?:pg_isready(?!.* (?:-V|--version|--help))|(?:mysqladmin|mariadb-admin|(?:redis|valkey|keydb)-cli)\b.* (?:ping|status))/i;

/** Programs that come from the system's packages alone. Small images lack them, and many health checks fail for that. */
export const ofSystem = /^(?:bash|curl|dig|ifconfig|ip|nc|netstat|nslookup|pgrep|ping|ps|ss|wget)$/;

/** Languages whose command alone is a prompt. */
export const prompts = /^(?:irb|jshell|node|php|python3?)$/;

/** Flags with which a server goes into the background by itself. */
export const daemonizes =
  / (?:--daemonize(?! no)|--fork|-detached)\b|^\S*(?:php-fpm|gunicorn)\S* (?:.* )?(?:-D|--daemon)(?: |$)/;

/** Docker Hub's images that add only a server to a system. Its files are in the folders of packages, except for entry scripts. */
export const plainServers =
  /^(?:docker\.io\/)?(?:library\/)?(caddy|haproxy|httpd|mariadb|memcached|mongo|mysql|nginx|postgres|redis)(?:[:@]|$)/;

/** Second names of servers' programs. */
export const secondNames = new Map([['redis-server', 'redis-sentinel']]);

/** The names that forks keep for their servers. */
export const formerNames = new Map([['valkey-server', 'redis-server']]);

/** Entry scripts refuse these variables together with their `_FILE` form. */
export const exclusiveVariables = /^(?:MARIADB|MONGO|MYSQL|POSTGRES)_/;

/** Proxies have their settings there. */
export const settingsFolders = /^\/(?:usr\/local\/)?etc\/(?:caddy|haproxy|nginx)(?:\/|$)/;
