// The errors of Docker's commands that no stack file shows. Only `explain` names these causes.
import type { Cause } from '../cause';

export const notAttachable: Cause = {
  code: 'not-attachable',
  errorTexts: [/not manually attachable/i],
  page: {
    title: 'A standalone container can’t join an overlay network',
    what: 'Only the tasks of services may join an overlay network, unless it was created as attachable. That can’t be changed later.',
    fix: 'Create the network again with `--attachable`, or with `attachable: true` in the stack file.',
  },
};

export const notAManager: Cause = {
  code: 'not-a-manager',
  errorTexts: [/This node is not a swarm manager|multi-host network from a worker node/i],
  page: {
    title: 'The engine isn’t a manager',
    what: 'Only a manager answers the commands for services, stacks, secrets and nodes. This engine is a worker, or in no swarm.',
    fix: 'Run the command on a manager, or point `--host` or `--context` to one. `docker swarm init` starts a new swarm.',
  },
};

export const nameTaken: Cause = {
  code: 'name-taken',
  errorTexts: [
    /name conflicts with an existing object|(?:network with name|secret|config) (?!file )\S+ already exists|ingress network \(\w+\) is already present/i,
  ],
  page: {
    title: 'An object with that name exists',
    what: 'A swarm has one service, network, secret or config of each name, and one ingress network.',
    fix: 'Choose another name, or update or remove the existing object. A stack uses an existing network, secret or config if you declare it as `external`.',
  },
};

export const unknownObject: Cause = {
  code: 'unknown-object',
  errorTexts: [
    /no such (?:task or )?service|nothing found in stack/i,
    /(?:^|daemon: |desc = |Error: |: )(?:service|network|node|secret|config|plugin) (?!file |module )\S+ not found/i,
    /configuration network \S+ does not exist|error during lookup of plugin|could not find generic-resource/i,
    /\b(?:service|network|node|task|secret|config) \S+ is ambiguous|multiple services found with provided prefix/i,
  ],
  page: {
    title: 'No object has that name',
    what: 'The command names something that this engine doesn’t have, or the start of an ID that several objects share. In a stack, a name starts with the stack’s name, as in `shop_web`. A deployment right after `docker stack rm` can also miss a network that is still being removed.',
    fix: 'List the objects, as with `docker service ls`, and use the full name. Check which engine your Docker context points to.',
  },
};

export const objectInUse: Cause = {
  code: 'object-in-use',
  errorTexts: [
    /is in use by (?:service|task|the following)|has active endpoints|ingress network cannot be removed/i,
    /failed to remove some resources from stack/i,
  ],
  page: {
    title: 'An object is still in use',
    what: 'Docker doesn’t remove a network, secret or config while a service or a container uses it. A removed service’s tasks keep their networks until they have stopped.',
    fix: 'Remove it from the services that the error names. If you have just removed them, wait until their tasks are gone.',
  },
};

export const concurrentUpdate: Cause = {
  code: 'concurrent-update',
  errorTexts: [/update out of sequence/i],
  page: {
    title: 'The object has changed meanwhile',
    what: 'Docker accepts an update only if the object hasn’t changed since the client read it. Another client or the swarm itself changed it in between.',
    fix: 'Run the command again. Don’t let two jobs deploy the same stack at once.',
  },
};

export const fixedSetting: Cause = {
  code: 'fixed-setting',
  errorTexts: [
    /service mode change is not allowed|renaming services is not supported|can only be used with replicated/i,
  ],
  page: {
    title: 'A service’s name and mode can’t change',
    what: 'A service keeps its name, and stays replicated or global. A global service has no number of replicas.',
    fix: 'Remove the service, and create it again. To avoid an outage, create it under another name first.',
  },
};

export const nothingToRollBack: Cause = {
  code: 'nothing-to-roll-back',
  errorTexts: [/does not have a previous spec/i],
  page: {
    title: 'A service has no earlier version',
    what: 'Docker keeps only the spec from before the latest update. A new service has none, and Docker discards it after an automatic rollback.',
    fix: 'Deploy or update the service with the settings that you want.',
  },
};

export const badOption: Cause = {
  code: 'bad-option',
  errorTexts: [
    /\bunknown (?:shorthand )?flag: |flag needs an argument: |invalid argument ".*" for "-.*" flag|Invalid option \S+ for flag --/i,
    /docker (?:service|stack|network) \w+["'] (?:requires|accepts) /i,
    /may not be combined with --|conflicts with --health|--format is incompatible|extra formatting options|only supported with --raw/i,
    /invalid (?:scale specifier|replicas value|generic.resource|filter\b|value for filter|key\/value pair format)|Unknown mode: /i,
    /invalid value for "since"|could not parse since timestamp|tail value must be|negative tail values/i,
  ],
  page: {
    title: 'Docker doesn’t accept the command’s options',
    what: 'An option is unknown, has a wrong value or doesn’t fit another one, or an argument is missing. `docker service update` has options such as `--env-add` and `--env-rm`, where `docker service create` has `--env`.',
    fix: 'Correct what the error names. Run the command with `--help` to list its options.',
  },
};

export const refusedNetwork: Cause = {
  code: 'refused-network',
  errorTexts: [
    /pre-?defined (?:\S+ )?network(?:s)?(?: and cannot be|\s*$)/i,
    /ingress network (?:cannot be attachable|can only be global)|only overlay driver is currently supported|cannot downgrade network scope/i,
    /configuration network (?:can only|cannot depend)|if the network depends on a configuration network/i,
    /IPv4 cannot be disabled|IPv4 or IPv6 must be enabled/i,
  ],
  page: {
    title: 'Docker refuses to create or remove this network',
    what: 'The networks `bridge`, `host` and `none` belong to the engine. An overlay network has the scope `swarm` and needs IPv4, and the ingress network is an overlay network that isn’t attachable. With `--config-from`, the subnets and the driver’s options come only from the configuration network.',
    fix: 'Choose another name, or leave out the option that the error names.',
  },
};

export const refusedAttachment: Cause = {
  code: 'refused-attachment',
  errorTexts: [
    /is already attached to network|container \S+ is not connected to (?:the )?network/i,
    /connect(?:ed)? (?:container )?(?:to|from) host network|cannot be connected (?:to (?:any other|multiple) network|or disconnected)/i,
  ],
  page: {
    title: 'Docker refuses to join or leave a network',
    what: 'A service or a container joins each network once, and leaves only one that it is on. A container with the network `host` or `none`, or with the network of another container, can’t join a further one.',
    fix: 'List its networks with `docker inspect`. To change a service’s aliases, pass `--network-rm` and `--network-add` in one update. A container needs to be created again for another network mode.',
  },
};

export const unclearAddress: Cause = {
  code: 'unclear-address',
  errorTexts: [
    /could not choose an IP address to advertise|could not find the system's IP address|interface \S+ has more than one IPv[46] address/i,
    /must specify a listening address because|(?:advertise|data path) address must be a non-zero IP address/i,
    /failed to listen on remote API address: .*cannot assign requested address/i,
  ],
  page: {
    title: 'Docker can’t choose the node’s address',
    what: '`docker swarm init` and `docker swarm join` need the address at which the other nodes reach this one. The machine has several, or it doesn’t have the one that you gave.',
    fix: 'Pass `--advertise-addr` with an address that `ip address` lists, on a network that all nodes are in. Don’t take that of `docker0`, or a public one that only your router has.',
    manual: 'network-troubles.md#between-nodes',
  },
};

export const swarmRefused: Cause = {
  code: 'swarm-refused',
  errorTexts: [
    /This node is already part of a swarm|daemon configuration is incompatible with swarm mode/i,
    /failed to listen on remote API address: .*address already in use/i,
  ],
  page: {
    title: 'This engine can’t start or join a swarm',
    what: 'An engine is in one swarm at most, and a join that has failed may still count. Swarm mode also doesn’t work with `live-restore`, and a manager needs port 2377.',
    fix: 'See with `docker info` whether the engine is in the swarm that you want. If it isn’t, run `docker swarm leave`; on the last manager, that deletes the swarm’s services. Otherwise remove `live-restore` from `daemon.json`, or free the port.',
  },
};

export const joinFailed: Cause = {
  code: 'join-failed',
  errorTexts: [
    /Timeout was reached before node (?:was )?joined|while dialing:? dial tcp \S+:2377/i,
    /invalid join token|A valid join token is necessary|remote CA does not match fingerprint/i,
  ],
  page: {
    title: 'A node can’t join the swarm',
    what: 'The node doesn’t reach a manager on port 2377/tcp, or its token isn’t a current one of that swarm. After the first contact, it calls the address that the manager advertises, which may differ from the one in your command.',
    fix: 'Copy the command from `docker swarm join-token worker`, and test its address from the new node with `nc -zv ADDRESS 2377`. Run `docker swarm leave` there before you try again.',
    manual: 'network-troubles.md#between-nodes',
  },
};
