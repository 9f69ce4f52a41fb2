/** The definitions of the network, volume, context, plugin, checkpoint and system commands. */
export const systemTree = `
network |  |  | Work with the networks of containers
network connect | 2 | [OPTIONS] NETWORK CONTAINER | Give a container an address on a network
  --alias strings | Further DNS name on the network
  --driver-opt strings | Setting of this endpoint, as key=value
  --gw-priority int | The network with the largest number gets the default route
  --ip string | Fixed IPv4 address on the network
  --ip6 string | Fixed IPv6 address on the network
  --link list | Reach another container by an alias, as name:alias
  --link-local-ip strings | Further address that is valid on the link alone
network create | 1 | [OPTIONS] NETWORK | Set up a bridge, an overlay or another network
  --attachable | Let plain containers join an overlay
  --aux-address map | Address to keep free, as name=address (default map[])
  --config-from string | Take the settings of a --config-only network
  --config-only | Only hold settings for other networks
  -d --driver string | Kind of network, as overlay (default "bridge")
  --gateway strings | Router's address in the subnet
  --ingress | Carry the ports that services publish
  --internal | Give it no route to the outside
  --ip-range strings | Part of the subnet that containers get
  --ipam-driver string | Plugin that hands out the addresses (default "default")
  --ipam-opt map | Setting of that plugin, as key=value (default map[])
  --ipv4 | Hand out IPv4 addresses (default true)
  --ipv6 | Hand out IPv6 addresses
  --label list | Label to set, as key=value
  -o --opt map | Setting of the driver, as key=value (default map[])
  --scope string | Its reach: local or swarm
  --subnet strings | Its addresses, as 10.1.0.0/24
network disconnect | 2 | [OPTIONS] NETWORK CONTAINER | Take a container off a network
  -f --force | Also an endpoint whose container is gone
network inspect | 1+ | [OPTIONS] NETWORK [NETWORK...] | Print the full record of networks
  -f --format string | FORMAT INSPECT
  -v --verbose | Add the services and tasks of all nodes
network ls | 0 | [OPTIONS] | Show each network with its driver
  = docker network ls, docker network list
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
network prune | 0 | [OPTIONS] | Delete every network that has no container
  --filter filter | Only those that match, as key=value
  -f --force | Skip the question
network rm | 1+ | NETWORK [NETWORK...] | Delete networks that are not in use
  = docker network rm, docker network remove
  -f --force | A missing network is fine
volume |  | COMMAND | Work with storage that outlives containers
volume create | 0-1 | [OPTIONS] [VOLUME] | Set up an empty volume
  --name string {hidden} | Its name
  --availability string {1.42 manager} | Whether tasks may use the cluster volume ("active", "pause", "drain") (default "active")
  -d --driver string | Plugin that stores it (default "local")
  --group string {1.42 manager} | Set of cluster volumes that can stand for each other
  --label list | Label to set, as key=value
  --limit-bytes bytes {1.42 manager} | Upper bound of a cluster volume's size
  -o --opt map | Setting of the driver, as key=value (default map[])
  --required-bytes bytes {1.42 manager} | Lower bound of a cluster volume's size
  --scope string {1.42 manager} | How many nodes may mount it at once ("single", "multi") (default "single")
  --secret map {1.42 manager} | Secret for the storage plugin, as key=name (default map[])
  --sharing string {1.42 manager} | How tasks may use it together ("none", "readonly", "onewriter", "all") (default "none")
  --topology-preferred list {1.42 manager} | Zone to try first
  --topology-required list {1.42 manager} | Zone that has to reach it
  --type string {1.42 manager} | File system or raw device ("mount", "block") (default "block")
volume inspect | 1+ | [OPTIONS] VOLUME [VOLUME...] | Print the full record of volumes
  -f --format string | FORMAT INSPECT
volume ls | 0 | [OPTIONS] | Show each volume with its driver
  = docker volume ls, docker volume list
  --cluster {1.42 manager} | Those of the swarm, with their own columns
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -q --quiet | Print names alone
volume prune | 0 | [OPTIONS] | Delete anonymous volumes that have no container
  -a --all {1.42} | Also those with a name
  --filter filter | Only those that match, as key=value
  -f --force | Skip the question
volume rm | 1+ | [OPTIONS] VOLUME [VOLUME...] | Delete volumes with their data
  = docker volume rm, docker volume remove
  -f --force | A missing volume is fine
volume update {1.42 manager} | 1 | [OPTIONS] [VOLUME] | Change a cluster volume's availability
  --availability string | Whether tasks may use the cluster volume ("active", "pause", "drain") (default "active")
context |  |  | Work with saved addresses of engines
context create | 1 | [OPTIONS] CONTEXT | Save an engine's address under a name
  --description string | Note that lists show beside it
  --docker stringToString | Address and certificates, with the keys above (default [])
  --from string | Begin with a copy of this context
context export | 1-2 | [OPTIONS] CONTEXT [FILE|-] | Pack a context for another machine
context import | 2 | CONTEXT FILE|- | Add a context that was packed
context inspect | 0+ | [OPTIONS] [CONTEXT] [CONTEXT...] | Print the full record of contexts
  -f --format string | FORMAT INSPECT
context ls | 0 | [OPTIONS] | Show each context with its address
  = docker context ls, docker context list
  --format string | FORMAT
  -q --quiet | Print names alone
context rm | 1+ | CONTEXT [CONTEXT...] | Forget contexts
  = docker context rm, docker context remove
  -f --force | Also the one that is chosen now
context show | 0 |  | Say which context is in use
context update | 1 | [OPTIONS] CONTEXT | Change a context's address or description
  --description string | Note that lists show beside it
  --docker stringToString | Address and certificates, with the keys above (default [])
context use | 0+ | CONTEXT | Choose the engine for later commands
system |  |  | Work with the engine as a whole
system dial-stdio {hidden} | 0 |  | Pass input and output to the engine's socket, as SSH connections need it
system df | 0 | [OPTIONS] | Show the space that images, containers and volumes take
  --format string | FORMAT
  -v --verbose | One row for each object
system events | 0 | [OPTIONS] | Watch what happens on the engine
  = docker system events, docker events
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT INSPECT
  --since string | Begin at this time, or so long ago, as 10m
  --until string | End at this time, or so long ago, as 10m
system info | 0 | [OPTIONS] | Print the engine's settings and counts
  = docker system info, docker info
  -f --format string | FORMAT INSPECT
system prune | 0 | [OPTIONS] | Delete ended containers and other leftovers
  -a --all | Also named images that have no container
  --filter filter | Only those that match, as key=value
  -f --force | Skip the question
  --volumes | Also anonymous volumes that have no container
plugin |  |  | Work with the engine's add-on drivers
plugin create | 2+ | [OPTIONS] PLUGIN PLUGIN-DATA-DIR | Make a plugin of a folder with config.json and rootfs
  --compress | Pack the folder before it is sent
plugin disable | 1 | [OPTIONS] PLUGIN | Switch a plugin off
  -f --force | Also while it is in use
plugin enable | 1 | [OPTIONS] PLUGIN | Switch a plugin on
  --timeout int | Seconds that it has for an answer (default 30)
plugin inspect | 1+ | [OPTIONS] PLUGIN [PLUGIN...] | Print the full record of plugins
  -f --format string | FORMAT INSPECT
plugin install | 1+ | [OPTIONS] PLUGIN [KEY=VALUE...] | Fetch a plugin and switch it on
  --alias string | Its name on this network
  --disable | Leave it switched off
  --disable-content-trust | Work without signatures (default true)
  --grant-all-permissions | Agree to everything that it asks for
plugin ls | 0 | [OPTIONS] | Show the plugins that this engine has
  = docker plugin ls, docker plugin list
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
plugin push | 1 | [OPTIONS] PLUGIN[:TAG] | Copy a plugin to its registry
  --disable-content-trust | Work without signatures (default true)
plugin rm | 1+ | [OPTIONS] PLUGIN [PLUGIN...] | Delete plugins
  = docker plugin rm, docker plugin remove
  -f --force | Also while it is in use
plugin set | 2+ | PLUGIN KEY=VALUE [KEY=VALUE...] | Give a plugin's options new values
plugin upgrade | 1-2 | [OPTIONS] PLUGIN [REMOTE] | Fetch another release of a plugin
  --disable-content-trust | Work without signatures (default true)
  --grant-all-permissions | Agree to everything that it asks for
  --skip-remote-check | Accept an image of another name
checkpoint {experimental linux} |  |  | Work with saved states of containers
checkpoint create | 2 | [OPTIONS] CONTAINER CHECKPOINT | Save the state of a container's processes
  --checkpoint-dir string | Folder with the saved states
  --leave-running | Don't stop it afterwards
checkpoint ls | 1 | [OPTIONS] CONTAINER | Show a container's saved states
  = docker checkpoint ls, docker checkpoint list
  --checkpoint-dir string | Folder with the saved states
checkpoint rm | 2 | [OPTIONS] CONTAINER CHECKPOINT | Delete a saved state
  = docker checkpoint rm, docker checkpoint remove
  --checkpoint-dir string | Folder with the saved states
version | 0 | [OPTIONS] | Print the releases of client and engine
  -f --format string | FORMAT INSPECT
inspect | 1+ | [OPTIONS] NAME|ID [NAME|ID...] | Print the full record of any object
  -f --format string | FORMAT INSPECT
  -s --size | Add the space that a container's files take
  --type string | Look among this kind alone, as service
`;
