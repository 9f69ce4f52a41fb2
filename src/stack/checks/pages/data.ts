import type { Page } from './page';

export const dataPages = {
  'local-data': {
    title: 'The data stays on one machine',
    what: 'A swarm starts a new task on any node that fits: after a crash, an update or a drain. On another node the task finds no data, other data, or no folder, and then it doesn’t start.',
    rule: 'Volumes of the driver `local` and mounted folders belong to one node. Nothing copies them. A constraint that leaves one node keeps task and data together. An external volume or a folder such as `/mnt/ssd` may be local or shared, so it only gets a note.',
    mend: 'Keep the service on the node that has its data, or use storage that all nodes share: a volume driver, or NFS by `driver_opts`.',
    example:
      'services:\n  db:\n    deploy:\n      placement: {constraints: [node.hostname == swarm-2]}\nvolumes:\n  media:\n    driver_opts: {type: nfs, o: "addr=192.0.2.9,rw", device: ":/media"}',
  },
  'local-path': {
    title: 'Only one machine has this path',
    what: 'Other nodes reject the task: "bind source path does not exist".',
    rule: 'docker stack deploy makes a relative path absolute, and copies nothing. Each node looks for that path on its own disk.',
    mend: 'Use a config for a file that the service reads, and a volume for a cache. Or keep the service on the node that has the path.',
    example:
      'services:\n  web:\n    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]\nconfigs:\n  site: {file: ./site.conf}',
  },
  'changing-hostname': {
    title: 'RabbitMQ starts empty with each new host name',
    what: 'Queues, messages and users are gone after each update and each crash. The old data stays in the volume, unused.',
    rule: 'RabbitMQ keeps its data in a folder with the name of its node, `rabbit@HOSTNAME`. Without `hostname`, each task has another host name.',
    mend: 'Set a fixed `hostname`. With several replicas, put `{{.Task.Slot}}` into it. A running broker starts empty once more, so export its definitions first.',
    example: 'services:\n  queue:\n    image: rabbitmq:4\n    hostname: queue',
  },
  'unreadable-secret': {
    title: 'The user of the service can’t read this secret or config',
    what: 'The program gets "Permission denied". It ends with an error, or starts without the file.',
    rule: 'The file belongs to root unless `uid` and `gid` name another owner. Its `mode` is 0444 by default. A mode is octal only with a leading zero.',
    mend: 'Give the file to the user with `uid`, or remove `mode`.',
    example: 'user: "1000"\nsecrets:\n  - {source: key, uid: "1000", mode: 0400}',
  },
  'shared-data': {
    title: 'Two tasks write to the same data',
    what: 'Two servers of a database that open the same files destroy them, or the second one doesn’t start.',
    rule: 'All tasks of a service on a node use the same volume or folder. With `start-first`, the old task still runs when the new one opens it.',
    mend: 'Run one task with `order: stop-first`. To have several servers, make a service or a volume for each, and let the database copy its data.',
    example: 'services:\n  db:\n    volumes: [{type: volume, source: "db-{{.Task.Slot}}", target: /var/lib/mysql}]',
  },
  'split-data': {
    title: 'Each replica of the database has its own data',
    what: 'Clients reach a different server with each connection, so records seem to come and go.',
    rule: 'A swarm starts replicas and balances connections among them. It never copies their data.',
    mend: 'Run one replica. To have several servers, make a service for each, and set up the replication of the database.',
  },
  'moved-data': {
    title: 'A newer image has its data in another folder',
    what: 'The container ends at once, and the swarm starts another one again and again.',
    rule: 'PostgreSQL 18 keeps its data below `/var/lib/postgresql`, in a folder for each version, and refuses a mount at the old place. Without a tag, an image is the newest one.',
    mend: 'Mount the volume at the new place. Data of an older version stays with it, as in `postgres:17`, until `pg_upgrade` has moved it.',
    example: 'services:\n  db:\n    image: postgres:18\n    volumes: ["data:/var/lib/postgresql"]',
  },
  'needs-manager': {
    title: 'The service works on managers only',
    what: 'On a worker, the service finds no other services: a proxy has no routes, and a scheduler does nothing.',
    rule: 'Only the engine of a manager shows services, nodes and the events of the swarm.',
    mend: 'Keep the service on managers.',
    example: 'deploy:\n  placement: {constraints: [node.role == manager]}',
  },
  'no-socket': {
    title: 'The service can’t reach the engine',
    what: 'The program runs and finds no services: a proxy has no routes, and a scheduler does nothing.',
    rule: 'A container reaches the engine of its node through a socket, and has it only if its service mounts it.',
    mend: 'Mount the socket, or give the program the address of an engine.',
    example: 'volumes: ["/var/run/docker.sock:/var/run/docker.sock"]',
  },
  'old-client': {
    title: 'The engine refuses this program',
    what: 'The program starts, but each of its requests fails with "client version is too old". A proxy has no routes, and a program that updates services does nothing.',
    rule: 'A client asks for a version of the Engine API. Docker 29 accepts 1.40 and later, but its releases up to 29.2 need 1.44. Docker 28 accepts 1.24 and later.',
    mend: 'Use a newer version of the program, such as Traefik 2.11.31 or 3.6.1, or remove the variable that sets the version. Until then, `"min-api-version": "1.24"` in the `daemon.json` of each node lets it in.',
    example: 'image: traefik:v3.6',
  },
  'missing-file': {
    title: 'A file that the stack needs is missing or empty',
    what: 'docker stack deploy stops. Networks that it has created before stay.',
    rule: 'Docker reads the files of `env_file`, `secrets` and `configs` on the machine that deploys. Secrets and configs must have contents.',
    mend: 'Create the file, or correct its path, which starts at the folder of the stack file.',
  },
  'kept-quotes': {
    title: 'The quotes become a part of the value',
    what: 'The program in the container gets a value with quotes, such as a password that the server refuses.',
    rule: 'In a list, `KEY="value"` is one text, and YAML removes only quotes around a whole text. In an `env_file`, docker stack deploy keeps them too, and docker compose removes them.',
    mend: 'Remove the quotes, put them around the whole item, or write a mapping.',
    example: 'environment:\n  - "GREETING=hello there"',
  },
  'missing-secret': {
    title: 'The service doesn’t have this secret',
    what: 'The program finds no file and ends with an error, or it starts without a password.',
    rule: 'A secret is a file in `/run/secrets` of a container, if the service names it in its own `secrets`. The section at the top level only declares it.',
    mend: 'Add the secret to the service.',
    example:
      'services:\n  db:\n    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db-password}\n    secrets: [db-password]',
  },
  'bad-name-server': {
    title: 'A name server needs an address',
    what: 'Engine 28 creates the service and starts none of its tasks. Newer versions of docker leave the entry out without a message.',
    rule: '`dns` takes IP addresses: a container can’t look up the name of its own name server.',
    mend: 'Write the address of the server.',
    example: 'dns: [192.0.2.53]',
  },
  'container-variable': {
    title: 'Docker replaces a variable that the container should read',
    what: 'The command gets an empty text in place of the variable, although the service sets it.',
    rule: 'docker stack deploy replaces variables before anything starts, with values from its own environment. It doesn’t look at `environment` of the service.',
    mend: 'Write two dollar signs. The shell in the container then reads the variable.',
    example: 'command: sh -c "echo $$GREETING"\nenvironment: {GREETING: hello}',
  },
  'nested-default': {
    title: 'A default can’t have variables',
    what: 'Without the first variable, the value has the text of the second one, braces and all.',
    rule: 'docker stack deploy reads a default up to the next brace, and replaces nothing in it. docker compose does.',
    mend: 'Use one variable with a plain default, and set it where you deploy.',
  },
  'lost-dollar': {
    title: 'A dollar sign disappears',
    what: 'The command gets the text without the dollar sign: `$?` becomes `?`, and nobody can log in with a password hash such as `$apr1$…`.',
    rule: 'A dollar sign that starts no variable is an error. If a variable follows in the same text, docker stack deploy forgets the error and drops the sign. It takes a word after the sign for a variable.',
    mend: 'Write `$$` for a dollar sign that belongs to a password hash, a shell or a program in the container.',
    example: 'command: sh -c "run; echo $$?"',
  },
  'no-volume': {
    title: 'The server saves its data, but no volume keeps it',
    what: 'The data is gone after each update and each crash.',
    rule: 'A swarm never restarts a container. Each new task gets a new container with empty folders.',
    mend: 'Mount a named volume at the folder of the data, and keep the service on its node.',
  },
} as const satisfies Record<string, Page>;
