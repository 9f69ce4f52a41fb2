// Facts about the programs of well-known images. They apply whether or not the imitations of those programs are
// installed.

/** The default ports of client programs and URL schemes. */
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

/**
 * The ports of well-known servers by program name, used for an unknown image whose command is such a server. An unknown
 * image's default command is its own name.
 */
export const serverPorts: ReadonlyMap<string, number> = new Map(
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

/** The line number at which an image's entrypoint script runs its arguments, and whether it is a Bash script. */
export const execLines: Readonly<Record<string, readonly [line: number, isBash?: true]>> = {
  mariadb: [720, true],
  mongo: [420, true],
  mysql: [413, true],
  nginx: [47],
  postgres: [377, true],
};

/**
 * The folders in which official images install their programs. Each row starts with an environment variable by which
 * the image is recognised.
 */
export const programFolders: readonly (readonly [variable: string, folder: string, programs: RegExp])[] = [
  ['GOLANG_VERSION', '/usr/local/go/bin', /^go(?:fmt)?$/],
  ['HTTPD_VERSION', '/usr/local/apache2/bin', /^(?:apachectl|htpasswd|httpd)$/],
  ['NGINX_VERSION', '/usr/sbin', /^nginx$/],
  ['NODE_VERSION', '/usr/local/bin', /^(?:corepack|node|npm|npx|yarn)$/],
  ['PHP_VERSION', '/usr/local/bin', /^(?:docker-php-.*|pecl|php)$/],
  ['PYTHON_VERSION', '/usr/local/bin', /^(?:pip|python)3?$/],
  ['REDIS_VERSION', '/usr/local/bin', /^redis-/],
  ['RUBY_VERSION', '/usr/local/bin', /^(?:bundle|gem|irb|rake|ruby)$/],
];

/** Matches the tools that query a server or read its data, and then exit. */
export const clientTools =
  /(?:^|[-_])(?:admin|aof|cli|client|dump|dumpall|export|import|rdb|restore|shell|tool)$|ctl$|^(?:bsondump|mariadb-(?:backup|binlog|check|upgrade)|mariabackup|mysql(?:binlog|check|_upgrade)|pgbench|reindexdb|cowsay|cqlsh|createdb|influx|mosquitto_\w+|nodetool)$/;

/** Matches a server's one-off helper tools, whose names start with the server's. */
export const serverHelper =
  /^(?:(?:elasticsearch|kibana|logstash|opensearch)-(?:cert(?:gen|util)|encryption-keys|keystore|plugin|(?:re)?set(?:up)?-passwords?|users)|kafka-(?:acls|configs|consumer-groups|storage|topics)(?:\.sh)?|jenkins-plugin-cli|neo4j-admin)$/;

/** Matches the checks and clients with which scripts wait for a container's server. */
export const serverCheckTools =
  /health|^(?:clickhouse-client|cqlsh|cypher-shell|etcdctl|influx|kafka-topics(?:\.sh)?|nodetool|rpk|zkServer\.sh)$/;

/** Matches unsimulated database tools, which must not appear to have done their work. */
export const databaseTools =
  /^(?:bsondump|initdb|mariabackup|mariadb-(?:backup|binlog|check|upgrade)|mongo(?:stat|top)|mysql(?:binlog|check|sh|_upgrade)|pg_basebackup|pgbench|(?:redis|valkey|keydb)-(?:benchmark|check-aof|check-rdb)|reindexdb)$/;

/** Matches the commands that a loop repeats until a database answers. */
export const waitsForServer =
  /^(?:\S*\/)?(?:pg_isready(?!.* (?:-V|--version|--help))|(?:mysqladmin|mariadb-admin|(?:redis|valkey|keydb)-cli)\b.* (?:ping|status))/i;

/** Programs that come only from system packages. Small images lack them, which breaks many health checks. */
export const systemPackageTools = /^(?:bash|curl|dig|ifconfig|ip|nc|netstat|nslookup|pgrep|ping|ps|ss|wget)$/;

/** Interpreters that open a prompt when run without arguments. */
export const promptInterpreters = /^(?:irb|jshell|node|php|python3?)$/;

/** Flags with which a server goes into the background by itself. */
export const daemonizes =
  / (?:--daemonize(?! no)|--fork|-detached)\b|^\S*(?:php-fpm|gunicorn)\S* (?:.* )?(?:-D|--daemon)(?: |$)/;

/**
 * Matches Docker Hub's images that add only a server to a base system. Their files are in package folders, except for
 * entrypoint scripts.
 */
export const plainServers =
  /^(?:docker\.io\/)?(?:library\/)?(caddy|haproxy|httpd|mariadb|memcached|mongo|mysql|nginx|postgres|redis)(?:[:@]|$)/;

/** Alternative names of server programs. */
export const serverAliases = new Map([['redis-server', 'redis-sentinel']]);

/** The original names that forks keep for their servers. */
export const formerNames = new Map([['valkey-server', 'redis-server']]);

/** Variables that entrypoint scripts reject if their `_FILE` form is set too. */
export const exclusiveVariables = /^(?:MARIADB|MONGO|MYSQL|POSTGRES)_/;

/** Matches the configuration folders of proxies. */
export const settingsFolders = /^\/(?:usr\/local\/)?etc\/(?:caddy|haproxy|nginx)(?:\/|$)/;
