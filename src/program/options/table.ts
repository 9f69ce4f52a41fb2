import { deploy, history } from './deploy';
import { exec } from './exec';
import * as shared from './shared';
import { logs, status } from './status';
import type { Command } from './types';

/** Every command with its options. Parsing, help, suggestions and completion all read this table. */
export const commands = {
  serve: {
    summary: "Run a simulated swarm behind Docker's own API",
    synopsis: '[OPTIONS]',
    examples: {
      '': 'Run three nodes, and print how to reach them',
      '--nodes 5 --managers 3': 'Run a larger swarm',
      '--journal swarm.jsonl': 'Keep the swarm for the next start',
    },
    options: {
      host: {
        group: 'swarm',
        value: 'ADDRESS',
        isRepeatable: true,
        text: 'Address to listen on, such as unix:///path/docker.sock or tcp://127.0.0.1:PORT. The first address is for swarm-1, the second for swarm-2, and so on',
      },
      ...shared.newSwarm,
      speed: {
        group: 'swarm',
        value: 'N|max',
        text: 'Simulated seconds per real second (default 1). docker calculates ages with the clock of this machine, so they are wrong at other speeds',
      },
      era: {
        group: 'swarm',
        value: 'ERA',
        choices: ['1.9', '1.10', '1.12'],
        text: 'Generation of Docker to simulate. Containers find each other by hosts files in 1.9, by embedded DNS in 1.10, and in swarm mode in 1.12, the default',
      },
      registry: {
        group: 'swarm',
        value: 'MODE',
        choices: ['any', 'strict', 'offline'],
        default: 'any',
        text: 'Whether the simulated registry has every image, has only common images, or is unreachable',
      },
      'dns-port': {
        value: 'ADDRESS',
        text: "127.0.0.1:PORT, where clients on this machine can query a container's resolver by UDP and TCP",
      },
      'dns-from': {
        value: 'CONTAINER',
        text: "Container, task or service whose resolver answers on --dns-port. It doesn't have to be running yet",
      },
      files: {
        group: 'files',
        value: 'DIR',
        text: 'Folder to share with swarm-1, for bind mounts (default: the current folder, but none with a tcp:// address)',
      },
      'write-files': {
        group: 'files',
        text: 'Let containers create, change and delete your real files below bind mounts of that folder. Without it, their changes stay in the simulation',
      },
      journal: { group: 'files', value: 'FILE', text: 'Save the swarm in this file, and restore it from there' },
      undo: {
        group: 'files',
        text: 'Open the saved swarm without its last change. If a saved request keeps it from opening, leave that one out',
      },
      sync: { group: 'files', text: 'Write each journal line to disk before answering its request' },
      'log-level': {
        group: 'output',
        value: 'LEVEL',
        choices: ['error', 'info', 'debug'],
        default: 'info',
        text: 'How much to log, from failures alone to each request',
      },
    },
  },

  sh: {
    summary: 'Run a shell whose docker command uses a simulated swarm',
    synopsis: '[OPTIONS] [-c COMMANDS | SCRIPT [ARGUMENTS...]]',
    examples: {
      '': 'Open the shell',
      "-c 'docker node ls'": 'Run one command',
      '--strict deploy.sh': 'Rehearse a script',
    },
    takes: 'files',
    options: {
      strict: { text: "Rehearse a script: make no guesses, keep writes in memory, and list what wasn't checked" },
      cluster: {
        group: 'swarm',
        value: 'FILE',
        text: 'With --strict: run on a manager of a simulated copy of this description or snapshot',
      },
      host: { group: 'swarm', value: 'ADDRESS', text: 'Use the engine at this address, simulated or real' },
      ...shared.newSwarm,
      nodes: {
        group: 'swarm',
        value: 'N',
        text: 'Number of nodes (default 3), or their names: node1,node2. The shell is on the first one',
      },
      'no-init': {
        group: 'swarm',
        text: 'Start the nodes without a swarm, for docker swarm init and join. This is the default for a script file that runs docker swarm init, unless --strict is given',
      },
      limit: { value: 'TIME', default: '12h', text: "End a script that has run for this long in the swarm's time" },
      'write-files': {
        group: 'files',
        text: 'Let containers create, change and delete your real files below bind mounts of the current folder. Without it, their changes stay in the simulation',
      },
      tty: { text: 'Give commands a terminal as their input; docker exec -it needs one' },
      speed: {
        group: 'swarm',
        value: 'N',
        text: 'Simulated seconds per real second. Without it, time passes only while a command waits, so scripts end as early as possible',
      },
    },
    notes: ['With -c, the shell runs COMMANDS instead of a file. The options go before -c or the script.'],
  },

  restore: {
    summary: 'Undo the changes that the shell made to your files',
    synopsis: '[OPTIONS] [RUN]',
    examples: {
      '': 'Undo the last run in this folder',
      '--list': 'List the runs',
    },
    takes: 'name',
    options: {
      list: { text: 'Show the runs of the current folder, the newest first' },
      format: { ...shared.format('json'), text: 'Format of that list' },
    },
    notes: [
      "Without RUN, it undoes the last run of 'swarmscope sh' or a Swarm terminal that began in the current folder: it brings the originals back, and removes the files that the run created. A file that has changed since stays as it is. Runs are kept for 14 days, and up to 2 GB in all.",
    ],
  },

  lab: {
    summary: 'Control a running simulation: its time, faults and explanations',
    synopsis: '--host ADDRESS COMMAND',
    examples: {
      'poweroff swarm-2': 'Power a node off',
      'dns web db': 'Look db up from a task of web',
      heal: 'Remove all faults',
    },
    subcommands: {
      'reset none|swarm1|swarm3|managers3': 'Start over with new engines',
      'poweroff NODE': 'Power a node off',
      'start NODE': 'Power a node on',
      'kill NODE': 'Kill the engine of a node and its containers',
      'stop NODE': 'Stop the engine of a node',
      'cut NODE': 'Disconnect a node from the network',
      'block NODE 4789|7946|2377|esp': 'Close a port of the swarm on a node, as a firewall does',
      'mtu NODE [BYTES]': 'Drop overlay packets above BYTES (1400) on the path to a node',
      'advertise NODE nat|vpn|docker0': 'Let a node advertise an address that overlay packets don’t reach',
      'offload NODE': "Make a node's network card write wrong checksums",
      'no-ipvs NODE': "Remove IPVS from a node's kernel, as in an LXC container",
      'stale TASK [NODE]': 'Stop a task, but leave its DNS record on one node or on all',
      'partition A,B C': 'Separate groups of nodes from each other',
      heal: 'Remove all faults',
      clock: 'Show the current time and the time of the next event',
      'clock pause|resume': 'Pause or resume the clock',
      'clock step [MILLISECONDS]': 'Pause the clock, and advance it by this time or to the next event within an hour',
      'clock speed N|max': 'Set the speed in simulated seconds per real second',
      'dns FROM NAME [TYPE]': "Query a container's resolver, and show causes and fixes",
      'trace FROM URL [IDLE_SECONDS]':
        'Follow a request, with causes and fixes. FROM is a service, a container, a node or "outside"; tcp://HOST:PORT only connects',
      'dns-upstream on|off': 'Turn the upstream DNS servers on or off',
      'explain TASK': "Explain a task's placement; TASK is an ID or a name such as web.1",
      journal: 'Print the journal',
    },
    options: { host: { value: 'ADDRESS', text: 'Address of the simulated engine (default: DOCKER_HOST)' } },
  },

  init: {
    summary: 'Write a swarmscope.yml with the stacks of a repository',
    synopsis: '[FOLDER]',
    examples: {
      '': 'List the stacks of the current folder',
      deploy: 'List those of the folder deploy',
    },
    takes: 'folder',
    options: {},
    notes: [
      'It searches FOLDER, or the current folder, for stack files. It never overwrites a swarmscope.yml.',
      'The exit status is 1 if that file exists, and 2 if there is no stack.',
    ],
  },

  check: {
    summary: 'Find problems in stack files before you deploy them',
    synopsis: '[OPTIONS] [FOLDER | STACK.yml...]',
    examples: {
      '': 'Check the stacks of the current folder',
      'stack.yml --fix': 'Check one file, and apply the safe fixes',
      '--base origin/main': 'Report only what a branch brings in',
    },
    takes: 'files',
    options: {
      ...shared.oneStack,
      ...shared.targetSwarm,
      engine: shared.engine,
      'show-values': shared.showOutsideValues,
      ...shared.pullRequest,
      format: shared.format('json', 'sarif'),
      'fail-on': shared.failOn,
      ignore: shared.ignore,
      notes: {
        group: 'output',
        text: 'Print every note and warning. By default, output to a terminal only counts the notes, and groups the warnings by cause',
      },
      fix: { group: 'fixes', text: 'Apply the safe fixes to the files, and report what remains' },
      'unsafe-fixes': {
        group: 'fixes',
        text: 'With --fix or --diff: include the fixes that may change what you meant',
      },
      diff: { group: 'fixes', text: 'Only show the fixes as a diff, and exit with 1 if there are any' },
    },
    notes: [
      'Without an argument, it checks the stacks in the current folder. Each STACK.yml is a separate stack, and - is the standard input. An override file is checked with the base file beside it. Options override the nearest swarmscope.yml.',
      "The comment '# swarmscope-ignore-line CODE' silences one place, and '# swarmscope-ignore CODE' its whole file. 'swarmscope explain CODE' says more about a problem.",
      "--cluster takes a file from 'swarmscope snapshot', or one that you write with the sections nodes, services, networks, secrets and configs.",
      "The exit status is 1 if a file has an error or does harm, and 2 if a file can't be read or a folder has no stack.",
    ],
  },

  convert: {
    summary: 'Make a stack file from a Compose project',
    synopsis: '[OPTIONS] [COMPOSE.yml | --run STACK.yml -- COMMAND...]',
    examples: {
      'compose.yaml -o stack.yml': 'Write the stack file',
      'compose.yaml --profile tools': 'Print it, with the services of a profile',
      '--run stack.yml -- ./deploy.sh': 'Deploy it with the variables of .env',
    },
    takes: 'files',
    options: {
      output: shared.output,
      file: {
        short: 'f',
        value: 'FILE',
        isRepeatable: true,
        text: 'Compose file. Later ones override earlier ones, as for docker compose',
      },
      variables: { value: 'FILE', isRepeatable: true, text: "File to read instead of .env, like Compose's --env-file" },
      profile: { value: 'NAME', isRepeatable: true, text: 'Include the services of this profile' },
      run: {
        value: 'FILE',
        isRepeatable: true,
        text: "Convert nothing, and start COMMAND with this stack file's variables",
      },
    },
    notes: [
      'Without -f, the command reads what docker compose would: the files of COMPOSE_FILE, or else the usual file and its override.',
      "The command keeps comments, anchors and variables, and never overwrites a file. It lists what it has changed, what a swarm can't do, and the steps that remain for you.",
      "It compares the result with the original, and ends with a plan of it. The exit status is 1 if the stack wouldn't work after the steps, and 2 if a file can't be read or written. With --run, it is that of COMMAND.",
    ],
  },

  images: {
    summary: "Record the facts of your stacks' images from their registries",
    synopsis: '[OPTIONS] [FOLDER | STACK.yml...]',
    examples: {
      '': 'Record the images of the current folder',
      'stack.yml --platform linux/arm64': 'Record one stack for ARM nodes',
    },
    takes: 'files',
    options: {
      ...shared.oneStack,
      ...shared.targetSwarm,
      images: { ...shared.images, text: "File to write (default: the project's images file)" },
      platform: { value: 'OS/ARCH', text: 'Platform to read (default: that of the nodes, else linux/amd64)' },
      'insecure-registry': {
        value: 'HOST',
        isRepeatable: true,
        text: 'Let this registry use plain HTTP or any certificate, as a loopback address may',
      },
      prune: { text: 'Remove the records of images that no stack uses' },
      format: shared.format('json'),
    },
    notes: [
      "It reads each image's manifest and configuration with your Docker logins, and downloads no layer. It writes the facts and digests to the images file, without credentials. You can commit that file, and later plans need no network. If the project has no images file, the command creates one, which swarmscope.yml then names.",
      "The exit status is 1 if an image wasn't read, and 2 if a file can't be read or written. After Ctrl-C, the images that were read are recorded.",
    ],
  },

  explain: {
    summary: 'Explain a code of check, plan or doctor',
    synopsis: '[OPTIONS] [CODE]',
    examples: {
      '': 'List all codes',
      "'502 Bad Gateway'": 'List the usual causes of a symptom',
      "--context prod 'getaddrinfo ENOTFOUND db'": 'Test the causes of an error against a swarm',
    },
    takes: 'code',
    options: {
      context: {
        ...shared.targetSwarm.context,
        text: 'Docker context of a swarm to test the error against. It is only read',
      },
      host: shared.targetSwarm.host,
      all: { text: 'List all causes of a symptom, and not only those to which the error points' },
      format: shared.format('json', 'markdown'),
    },
    notes: [
      'Without CODE, it lists all codes. Instead of a code, you can pass a symptom such as 502 to list its usual causes, or paste an error to find its cause. The exit status is 1 for an error that Swarmscope doesn’t know.',
    ],
  },

  test: {
    summary: 'Run scenarios on simulated swarms',
    synopsis: '[OPTIONS] FILE...',
    examples: {
      'shop.swarmtest.yml': 'Run a scenario',
      'shop.swarmtest.yml --format junit -o report.xml': 'Write a report for CI',
    },
    takes: 'files',
    options: {
      format: shared.format('junit', 'json'),
      output: { ...shared.output, text: 'Write the report to this file, and print the results as text' },
      only: { value: 'TEXT', text: "Run only the tests with this text in their name. This doesn't apply to lessons" },
      ...shared.targetSwarm,
      engine: { ...shared.engine, text: "Docker's version, such as 29 (default: that of the scenario)" },
      variables: shared.variables,
      images: shared.images,
    },
    notes: [
      "Scenarios (*.swarmtest.yml) deploy, scale, update and break your stacks. With --cluster, --context or --host, they run on copies of that swarm instead of the scenario's swarm. Lessons (*.md) are tested by running their commands, on their own swarm and engine.",
      "The exit status is 1 if a test fails. It is 2 if a file can't be read, or if a test passes only with a stand-in.",
    ],
  },

  chaos: {
    summary: 'Test a stack with random failures',
    synopsis: '[OPTIONS] STACK.yml...',
    examples: {
      'stack.yml': 'Break the swarm for 30 simulated minutes',
      'stack.yml --seed 7 --for 2h': 'Try other failures, for longer',
    },
    takes: 'files',
    options: {
      seed: { value: 'N', default: '1', text: 'Number that selects the failures; the same seed repeats them' },
      for: { value: 'DURATION', text: 'Duration in simulated time (default 30m)' },
      'show-values': shared.showOutsideValues,
      'allow-below': {
        group: 'status',
        value: 'TIME',
        text: 'Longest time that a service may have too few tasks (default 5m)',
      },
      'allow-down': {
        group: 'status',
        value: 'TIME',
        text: 'Longest time that a service may have no task (default 0s)',
      },
      'allow-failed': {
        group: 'status',
        value: 'SHARE',
        text: 'Share of DNS lookups and requests that may fail, from 0 to 1 (default 0.05)',
      },
      ...shared.trial,
      format: shared.format('json'),
    },
    notes: [
      'It deploys the stack on a simulated copy of the swarm, or else on a simulated swarm that fits the stack. Nodes lose power or their network, packets get lost, containers crash, the registry fails, and updates restart services.',
      "The exit status is 1 if the effects exceed a limit or a service does not recover. It is 2 if a file can't be read, the engine refuses the stack, or only a stand-in exceeds a limit.",
    ],
  },

  plugin: {
    summary: "Add 'docker plan' to your docker command",
    synopsis: 'install|remove',
    examples: {
      install: "Add 'docker plan'",
      remove: 'Remove it',
    },
    subcommands: { install: "Add 'docker plan'", remove: 'Remove it' },
    options: {},
    notes: [
      "'docker plan -c stack.yml mystack' shows the effects of 'docker stack deploy' on the swarm of the current context.",
    ],
  },

  completion: {
    summary: 'Print a script that completes commands, options and codes in your shell',
    synopsis: 'bash|zsh|fish',
    examples: {
      bash: 'Print the script for bash',
      fish: 'Print the script for fish',
    },
    subcommands: {
      bash: 'Add to ~/.bashrc: eval "$(swarmscope completion bash)"',
      zsh: 'Add to ~/.zshrc, after compinit: eval "$(swarmscope completion zsh)"',
      fish: 'Add to ~/.config/fish/config.fish: swarmscope completion fish | source',
    },
    options: {},
  },

  plan: {
    summary: 'Show the effects of a deployment before you make it',
    readsSwarm: true,
    synopsis: '[OPTIONS] [FOLDER | STACK.yml...]',
    examples: {
      '': 'Plan the stacks of the current folder',
      'stack.yml --context prod': 'Plan one stack against a running swarm',
      '--base origin/main': 'Stop a pull request that does harm',
    },
    takes: 'files',
    options: {
      ...shared.trial,
      'via-manager': shared.viaManager,
      ...shared.pullRequest,
      prune: {
        group: 'stacks',
        takesBoolean: true,
        text: 'Plan to remove the services that the files no longer have, as docker does',
      },
      'resolve-image': shared.resolveImage,
      'with-registry-auth': {
        group: 'stacks',
        takesBoolean: true,
        text: 'Plan a deployment that sends your registry login to the nodes',
      },
      'show-values': shared.showValues,
      format: shared.format('json', 'markdown'),
      verbose: shared.verbosePlan,
      'fail-on': shared.failOn,
      accept: shared.accept,
      ignore: shared.ignore,
      'detailed-exitcode': {
        group: 'status',
        text: "Exit with 2 if the deployment would work and change something, and with 1 if a file can't be read",
      },
    },
    notes: [
      'Several files make one stack, and later files override earlier ones. The stacks of a folder are planned together; without an argument, that is the current folder. Options override the nearest swarmscope.yml.',
      "With --context or --host, the swarm's engine asks the registries about each image, with your login. Without a swarm, the plan uses a simulated swarm that fits the stack.",
      "By default, the exit status is 1 for a failure or harm. In a failure, the engine would refuse the deployment, an update would get stuck, pause or roll back, or tasks wouldn't run. Harm is data that stays behind, a connection that breaks, a value lost to an unset variable, or a new error in the files. A doubt is something specific that the plan couldn't check. The status is 2 if a file can't be read, or a changed stack can't be checked.",
    ],
  },

  deploy,

  status,

  logs,

  history,

  exec,

  connections: {
    summary: 'Show which services talk to each other, and which connections fail',
    readsSwarm: true,
    synopsis: '[OPTIONS] [FOLDER | STACK.yml... | STACK]',
    examples: {
      '': 'Try the connections in the current folder',
      '--context prod shop': 'Try those of a running stack',
      '--format mermaid': 'Draw them as a diagram',
    },
    takes: 'files',
    options: {
      ...shared.oneStack,
      ...shared.runningOrSavedSwarm,
      context: { group: 'swarm', value: 'NAME', text: 'Docker context of a manager' },
      engine: shared.engine,
      images: { ...shared.images, text: 'YAML file that describes how the images of your stack files behave' },
      assume: {
        group: 'stacks',
        text: 'Use example values for missing required variables and files. Without a swarm, this is the default',
      },
      'show-values': {
        group: 'output',
        text: 'Show private values, whole log lines, and files from outside the repository',
      },
      format: shared.format('json', 'mermaid'),
      verbose: { group: 'output', text: 'Also show the steps of each request, the assumptions and the skipped files' },
    },
    notes: [
      'With a folder or stack files, the command deploys them to a simulated swarm as plan does, and tries each published port, each route and each host name that the services mention. Without an argument, it takes the current folder.',
      'With --context, --host or a snapshot, it tries the running services on a copy of the swarm as doctor does: all of them, or those of STACK. Add files or a folder, such as ./shop, to see the connections after their deployment to that swarm.',
      "The exit status is 1 if a connection fails. It is 2 if the files or the swarm can't be read, or if Docker would refuse a stack. A connection that isn't checked doesn't change the status.",
    ],
  },

  doctor: {
    summary: 'Find out what is wrong with a swarm (only its --probe writes)',
    readsSwarm: true,
    synopsis: '[OPTIONS] [STACK]',
    examples: {
      '': 'Examine the swarm that docker uses',
      '--context prod shop': 'Examine one stack of another swarm',
      'shop --wait': 'Wait until a deployment is well',
    },
    takes: 'name',
    options: {
      ...shared.runningSwarm,
      'via-manager': shared.viaManager,
      cluster: { group: 'swarm', value: 'FILE', text: "Examine a file that 'swarmscope snapshot' has saved" },
      format: shared.format('json', 'markdown'),
      'show-values': { group: 'output', text: 'Show private values and whole log lines outside a terminal too' },
      ignore: shared.ignore,
      wait: { group: 'wait', text: 'Follow STACK after a deployment, until it is well or has failed' },
      ...shared.wait,
      'fail-on': shared.failOn,
      accept: {
        group: 'status',
        value: 'CODE[:SERVICE]',
        isRepeatable: true,
        text: 'Accept the failure or harm with this code, for one service or for all',
      },
      'what-if': { text: 'Power off each node in a simulated copy, and show the effects' },
      probe: { group: 'probe', text: 'Test names, traffic and virtual IPs with a temporary service' },
      network: { group: 'probe', value: 'NAME', text: 'Probe this overlay network instead of a temporary one' },
      'probe-port': {
        group: 'probe',
        value: 'PORT',
        text: 'Publish this free port during the probe, and test the routing mesh',
      },
      'probe-image': {
        group: 'probe',
        value: 'IMAGE',
        text: 'Image with BusyBox for the probe (default busybox:latest)',
      },
      yes: { group: 'probe', short: 'y', text: 'Start the probe without asking' },
    },
    notes: [
      "The exit status is 0 without errors, 1 with errors, and 2 if the swarm can't be read or the snapshot or stack can't be found. With --wait, a paused or rolled back update is an error, and so is a service that has not started when the timeout expires. With --wait, --ignore can't hide an error. When the tasks are steady, the wait examines the stack's connections, data and logs. Harm that it finds there is an error too, unless you give --fail-on failure. Give a service the label swarmscope.one-shot=true to wait until it has completed, or =false to wait only until it runs.",
    ],
  },

  diff: {
    summary: 'Show where a running stack differs from its files',
    readsSwarm: true,
    synopsis: '[OPTIONS] STACK.yml...',
    examples: {
      'stack.yml': 'Compare a file with its running stack',
      'stack.yml --stack shop --context prod': 'Name the stack and the swarm',
    },
    takes: 'files',
    options: {
      ...shared.oneStack,
      ...shared.runningOrSavedSwarm,
      'show-values': shared.showValues,
      format: shared.format('json'),
    },
    notes: [
      'Lines with - show the running stack, lines with + the files. By default, the stack has the name in swarmscope.yml, or that of its file. The swarm is only read.',
      "The exit status is 0 if nothing differs, 1 if something does, and 2 if the files or the swarm can't be read, or if only values that a snapshot hides may differ.",
    ],
  },

  export: {
    summary: 'Write a stack file from running services',
    readsSwarm: true,
    synopsis: '[OPTIONS] [STACK]',
    examples: {
      shop: 'Print the file of a stack',
      'shop --context prod -o stack.yml': 'Save it from another swarm',
    },
    takes: 'name',
    options: { ...shared.runningOrSavedSwarm, output: shared.output, 'show-values': shared.showValues },
    notes: [
      "Without STACK, the command exports the swarm's only stack, or all services if the swarm has no stacks. Deploying the file changes nothing. Settings that a stack file can't express are listed. The swarm is only read. Images keep their digests. Values that a snapshot hides become required variables, unless you give --show-values. With -o FILE, their values go into FILE.env, which is never overwritten.",
    ],
  },

  snapshot: {
    summary: 'Save a description of a swarm, to test against',
    readsSwarm: true,
    synopsis: '[OPTIONS]',
    examples: {
      '-o swarm.json': 'Save the swarm that docker uses',
      '--context prod -o prod.json': 'Save another swarm',
    },
    options: {
      ...shared.runningSwarm,
      output: shared.output,
      'show-values': { text: 'Keep values that may be credentials: in variables, commands, labels and options' },
    },
    notes: [
      'The file is for the --cluster option of other commands. It has nodes, services, networks, tasks, volumes, and the names and labels of secrets and configs. The swarm is only read.',
      "The exit status is 2 if the swarm can't be read; then no file is written.",
    ],
  },
} as const satisfies Record<string, Command>;

export type CommandName = keyof typeof commands;

/** Returns a command's options, with the `--help` that every command has. */
export function optionsOf({ options }: Command): Command['options'] {
  return { ...options, help: { short: 'h', text: 'Show this help' } };
}

/** Returns the words that may be a command's first argument. */
export function subcommandsOf({ subcommands = {} }: Command): string[] {
  return [...new Set(Object.keys(subcommands).flatMap((form) => form.split(' ', 1)))];
}
