import type { Page } from './page';

/**
 * The `sed` expressions that turn the output of `docker compose config` into a stack file. They match the indentation,
 * so that a variable named `mode` or `size` keeps its quotes.
 */
const corrections = [
  '/^name:/d',
  String.raw`s/^( {8}(published|mode): | {10}size: )"([0-9]+)"$/\1\3/`,
  String.raw`s/^( {10}cpus: )([0-9.]+)$/\1"\2"/`,
  '/^    profiles:/,/^    [a-z]/{/^    (profiles:| )/d;}',
  '/^    depends_on:/,/^    [a-z]/{/^    (depends_on:| )/d;}',
].map((expression) => `-e '${expression}'`);

/** The command that deploys a Compose file as a stack, on one line. */
export const composeRecipe = `docker compose -p NAME config | sed -E ${corrections.join(' ')} | docker stack deploy -c - NAME`;

const throughCompose = {
  about:
    'For `extends`, `include` and `profiles`, let docker compose generate the stack file with the following command. The command also corrects the parts that docker stack deploy refuses: the top-level `name`, `depends_on`, `profiles`, and the quotes of ports, modes, `tmpfs.size` and `cpus`. `-p` keeps the names of volumes and networks, `-f` names a file other than `compose.yml`, and `--profile` adds the services of a profile.',
  text: composeRecipe.replaceAll(" -e '", " \\\n  -e '").replace('| docker stack', '|\n  docker stack'),
};

export const filePages = {
  'yaml-syntax': {
    title: 'The file is not valid YAML',
    what: 'Docker deploys no part of the stack. The mistake is often one line before the line that the error message names.',
    rule: 'All entries of a mapping start in the same column. Use spaces, not tabs, for the indentation. Each key appears only once in a mapping. To merge several anchors, write `<<: [*one, *other]`.',
    mend: 'Compare the indentation with the lines around it, and look for a missing quote or colon.',
  },
  'bad-version': {
    title: 'docker stack deploy does not support this file format version',
    what: 'Docker refuses the whole file. Versions 1 and 2 of the format are for docker compose only.',
    rule: 'The version is a string from "3.0" to "3.13". Without a version, or with "3", Docker uses the newest one. All files of a stack need the same version.',
    mend: 'Remove the `version` line, or write `version: "3.8"`.',
  },
  'bad-description': {
    title: 'The description under x-swarmscope has a mistake',
    what: 'Docker ignores the key and deploys the service. A plan goes on without the description, and the simulated swarm refuses it.',
    rule: '`x-swarmscope` describes a service’s image to the simulation. It takes the keys of an entry in the images file, except `name`.',
    mend: 'Correct the key that the message names.',
    example: 'x-swarmscope:\n  ports: [3000]\n  startTime: 8s',
  },
  'misspelt-network': {
    title: 'An external network has almost the same name as the proxy’s',
    what: 'Docker refuses the stack, because the network doesn’t exist. If it does exist, Traefik can’t reach the service.',
    rule: 'Traefik reaches a service only over a network that both have joined. The names have to match exactly.',
    mend: 'Give the network the name that Traefik’s stack uses.',
  },
  'refused-key': {
    title: 'docker stack deploy refuses the file because of this key',
    what: 'The key comes from an older version of the file format. Docker stops with an error instead of ignoring it.',
    rule: 'Docker refuses `extends`, `volume_driver`, `volumes_from`, `cpu_quota`, `cpu_shares`, `cpuset`, `mem_limit` and `memswap_limit`.',
    mend: 'Move limits to `deploy.resources`. Instead of `extends`, use YAML anchors, or several files with `-c`.',
    script: throughCompose,
    example: 'deploy:\n  resources:\n    limits: {cpus: "0.5", memory: 256M}',
  },
  'compose-only-key': {
    title: 'Only docker compose supports this key',
    what: 'The key is valid for `docker compose up`, but `docker stack deploy` refuses the whole file because of it.',
    rule: 'docker stack deploy uses version 3 of the format. It refuses every key that this version doesn’t define.',
    mend: 'Remove the key, or move it to a separate file for docker compose.',
    script: throughCompose,
  },
  'newer-key': {
    title: 'The file format version is too old for this key',
    what: 'Docker refuses the whole file, although a newer file format version supports the key.',
    rule: 'Docker validates a file against the format version that the file declares. Newer versions only add keys.',
    mend: 'Raise the file’s `version`, or remove the `version` line to use the newest file format.',
  },
  'unknown-key': {
    title: 'docker stack deploy does not recognize this key',
    what: 'Docker refuses the whole file.',
    rule: 'Custom keys are valid if their names start with `x-`.',
    mend: 'Look for a spelling mistake, or for a key with the wrong indentation.',
  },
  'bad-value': {
    title: 'docker stack deploy refuses this value',
    what: 'Docker refuses the whole file because of this value, even if docker compose accepts it.',
    rule: 'Put quotes around CPU counts and around values that can have a unit. Write ports, replicas and modes as numbers. `depends_on` is a plain list of names. Environment variables and labels are strings or numbers, so `true` needs quotes.',
    mend: 'Add or remove the quotes around the value, as the error message says.',
  },
  'bad-name': {
    title: 'The engine refuses this name',
    what: 'The deployment stops at this service. Docker doesn’t remove the networks, services and other objects that were already created.',
    rule: 'The full name of a service is the name of the stack, an underscore and the name of the service. It has letters, digits, dashes and underscores, starts and ends with a letter or digit, and has at most 63 characters.',
    mend: 'Choose a shorter service name without dots.',
  },
  'bad-variable': {
    title: 'Docker can’t substitute a variable',
    what: 'Docker refuses the whole file.',
    rule: `A dollar sign starts a variable: \`$NAME\`, \`\${NAME}\`, \`\${NAME:-default}\`, \`\${NAME:?message}\`. Write \`$$\` for a literal dollar sign.`,
    mend: 'Write `$$` for a dollar sign that belongs to a shell or an application in the container.',
    example: 'command: sh -c "echo $$HOSTNAME"',
  },
  'unset-variable': {
    title: 'A variable in the stack file has no value',
    what: 'docker stack deploy replaces the variable with an empty string and continues, so you may not notice that an image tag or a password is empty.',
    rule: 'Variables come only from the shell in which you deploy. Unlike docker compose, docker stack deploy does not read a `.env` file.',
    mend: 'Give the variable a default, or mark it as required with `:?`. To use a `.env` file: `set -a; . ./.env; set +a; docker stack deploy ...`.',
    example: `image: "app:\${TAG:?say which}"`,
  },
  'unreadable-env': {
    title: 'The .env file has a mistake',
    what: 'docker compose refuses to run with an invalid `.env` file. docker stack deploy ignores the file, but loading it into your shell may fail.',
    rule: 'Each line is `NAME=value`. Names have letters, digits, dots, dashes and underscores. Each quote needs a closing quote, on the same or a later line, and `$` starts a variable.',
    mend: 'Close the quote, or correct the name on the line that the error message names.',
    example: 'GREETING="Hello, world"',
  },
  'swallowed-text': {
    title: 'Docker drops the text that follows a variable',
    what: 'In `app:$TAG-alpine`, docker stack deploy reads `-alpine` as the default of `TAG`. When `TAG` is set, the image name therefore loses `-alpine`.',
    rule: 'If a dash directly follows a variable’s name, Docker reads the text after the dash as the variable’s default value, even without braces.',
    mend: 'Put braces around the variable’s name.',
    example: `image: "app:\${TAG}-alpine"`,
  },
  'ignored-key': {
    title: 'docker stack deploy ignores this key',
    what: 'Docker deploys the stack without the ignored key. This is often harmless. If the key gave the container privileges or devices, the container lacks them now. Without its `network_mode`, a container’s traffic bypasses the VPN of another container.',
    rule: 'Docker ignores `build`, `cgroup_parent`, `cgroupns_mode`, `container_name`, `depends_on`, `devices`, `domainname`, `expose`, `external_links`, `ipc`, `links`, `mac_address`, `network_mode`, `oom_score_adj`, `pid`, `privileged`, `security_opt`, `shm_size` and `userns_mode`. Of the values of `restart`, only `on-failure` has an effect, although Docker says that it ignores all of them.',
    mend: 'Use the features of a swarm: `deploy.restart_policy` for restarts, `cap_add` for capabilities, and a `tmpfs` mount at `/dev/shm` for shared memory. Instead of a start order, use a health check and let the application retry its connections.',
  },
  'ignored-address': {
    title: 'A swarm ignores this IP address',
    what: 'In a swarm, `127.0.0.1:8080:80` opens port 8080 on all addresses of all nodes, also for the outside world.',
    rule: 'The routing mesh listens on every node. Tasks get their addresses from their networks, and you can’t choose them.',
    mend: 'Don’t publish ports that only other services need: services on the same network reach all of each other’s ports. Or close the port in the firewall.',
  },
  'old-form': {
    title: 'This syntax is deprecated',
    what: 'Docker still accepts the old syntax, but prints a warning.',
    rule: 'Use the key `name` to refer to a network, volume, secret or config that exists outside the stack.',
    mend: 'Write `external: true`, and put `name` at the same level.',
    example: 'networks:\n  web:\n    external: true\n    name: edge_web',
  },
  undeclared: {
    title: 'The file uses an object that it does not declare',
    what: 'docker stack deploy stops before it creates any service. It doesn’t remove the networks, secrets and configs that it has already created.',
    rule: 'Each network, volume, secret and config that a service uses must also be declared at the top level of the file.',
    mend: 'Declare the object at the top level of the file, with `external: true` if it exists outside this stack.',
    example: 'networks:\n  front:\n  shared: {external: true}',
  },
  'no-image': {
    title: 'The service has no image',
    what: 'docker stack deploy refuses the file. It never builds images: every node pulls the image from a registry.',
    rule: 'Docker ignores `build` and requires `image`.',
    mend: 'Build the image, push it to a registry, and put its full name under `image`.',
  },
  'override-file': {
    title: 'This file overrides another one',
    what: 'The file isn’t a whole stack, so Swarmscope checked it together with the base file beside it.',
    rule: 'docker stack deploy reads only the files that `-c` names. Unlike docker compose, it doesn’t look for an override file.',
    mend: 'Pass both files when you deploy, the base file first. To check other files together, pass each with `-c`.',
  },
  'lost-in-merge': {
    title: 'Merging the stack files drops a setting',
    what: 'Docker deploys the stack without the setting, and prints no message. `docker stack config` shows the result of the merge.',
    rule: 'Docker merges a service that appears in several files. It keeps only one port for each published port number, whatever its protocol, and only one secret or config for each source. It ignores empty values, `false` and most zeros in the later file, and it appends one health check command to the other. A later declaration of a network, volume, secret or config replaces the whole earlier one.',
    mend: 'Move the setting to the last stack file that defines the service, or repeat it in that file.',
  },
  'bad-image': {
    title: 'This is not a valid image name',
    what: 'docker stack deploy refuses the file.',
    rule: 'An image name has the form `registry:port/path:tag`, with the path in lower case.',
    mend: 'Check the image name for capital letters, spaces, or an empty variable.',
  },
  'gone-image': {
    title: 'The registry no longer has this image',
    what: 'Nodes that don’t have the image reject the tasks with "No such image". Nodes that already have the image keep running the tasks.',
    rule: 'Since September 2025, `bitnami` on Docker Hub has only the newest images. Images with a version tag are in `bitnamilegacy`, and get no updates.',
    mend: 'Use the image from its new repository, and plan to switch to an image that is still maintained.',
    example: 'image: bitnamilegacy/redis:7.4',
  },
  'local-image': {
    title: 'The image exists only on the node that built it',
    what: 'Nodes without the image reject the tasks with "No such image". A global service never runs on those nodes, and all replicas of a replicated service end up on the node that has the image.',
    rule: 'A swarm doesn’t copy images between nodes. If an image name has no slash, each node looks for the image among the official images of Docker Hub.',
    mend: 'Push the image to a registry, and use the image’s full name in that registry. Or load the image on each node, or keep the service on the node that has the image.',
    example: 'image: registry.example.com/agent:1.0',
  },
  'refused-service': {
    title: 'Docker refuses this service',
    what: 'The deployment stops at this service. Docker doesn’t remove the networks, services and other objects that were already created.',
    rule: 'The error message comes directly from docker stack deploy or the engine.',
    mend: 'Correct the setting that the error message names.',
  },
} as const satisfies Record<string, Page>;
