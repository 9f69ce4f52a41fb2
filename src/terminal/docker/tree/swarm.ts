/** The definitions of the swarm, node, stack, secret and config commands. */
export const swarmTree = `
swarm |  |  | Work with the swarm as a whole
swarm ca {manager} | 0 | [OPTIONS] | Print or replace the root certificate
  --ca-cert pem-file | PEM file with the next root certificate
  --ca-key pem-file | PEM file with the next root key
  --cert-expiry duration | Lifetime of each node's certificate (ns|us|ms|s|m|h) (default 2160h0m0s)
  -d --detach | Return before all nodes have the new root
  --external-ca external-ca | Outside authority that signs for the nodes
  -q --quiet | Wait without progress bars
  --rotate | Change to the given root, or to a fresh one
swarm init | 0 | [OPTIONS] | Make this engine the first manager
  --advertise-addr string | Where other nodes reach this one: address or interface[:port]
  --autolock | Managers need a key after each restart
  --availability string | Whether the node takes and keeps tasks ("active", "pause", "drain") (default "active")
  --cert-expiry duration | Lifetime of each node's certificate (ns|us|ms|s|m|h) (default 2160h0m0s)
  --data-path-addr string | Address or interface that carries the overlays
  --data-path-port uint32 | UDP port of the overlays, from 1024 to 49151; 0 means 4789
  --default-addr-pool ipNetSlice | Ranges that the subnets of overlays come from (default [])
  --default-addr-pool-mask-length uint32 | Prefix length of each such subnet (default 24)
  --dispatcher-heartbeat duration | How often nodes report to a manager (ns|us|ms|s|m|h) (default 5s)
  --external-ca external-ca | Outside authority that signs for the nodes
  --force-new-cluster | Go on as the only manager, with the stored state
  --listen-addr node-addr | Where the manager binds: address or interface[:port] (default 0.0.0.0:2377)
  --max-snapshots uint | Older copies of the Raft state that stay
  --snapshot-interval uint | Raft entries until the next copy of the state (default 10000)
  --task-history-limit int | Tasks that each slot remembers (default 5)
swarm join | 1 | [OPTIONS] HOST:PORT | Make this engine a member of a swarm
  --advertise-addr string | Where other nodes reach this one: address or interface[:port]
  --availability string | Whether the node takes and keeps tasks ("active", "pause", "drain") (default "active")
  --data-path-addr string | Address or interface that carries the overlays
  --listen-addr node-addr | Where the manager binds: address or interface[:port] (default 0.0.0.0:2377)
  --token string | Value from "docker swarm join-token"
swarm join-token {manager} | 1 | [OPTIONS] (worker|manager) | Print the command that new nodes join with
  -q --quiet | Print the bare value
  --rotate | Replace it, so that the old one stops working
swarm leave {active} | 0 | [OPTIONS] | Take this engine out of its swarm
  -f --force | Go even if the swarm loses a manager
swarm unlock {manager} | 0 |  | Give a locked manager its key
swarm unlock-key {manager} | 0 | [OPTIONS] | Print the key that locked managers need
  -q --quiet | Print the bare value
  --rotate | Replace it, so that the old one stops working
swarm update {manager} | 0 | [OPTIONS] | Change the settings of the whole swarm
  --autolock | Managers need a key after each restart
  --cert-expiry duration | Lifetime of each node's certificate (ns|us|ms|s|m|h) (default 2160h0m0s)
  --dispatcher-heartbeat duration | How often nodes report to a manager (ns|us|ms|s|m|h) (default 5s)
  --external-ca external-ca | Outside authority that signs for the nodes
  --max-snapshots uint | Older copies of the Raft state that stay
  --snapshot-interval uint | Raft entries until the next copy of the state (default 10000)
  --task-history-limit int | Tasks that each slot remembers (default 5)
node {manager} |  |  | Work with a swarm's machines
node demote | 1+ | NODE [NODE...] | Turn managers into workers
node inspect | 1+ | [OPTIONS] self|NODE [NODE...] | Print the full record of nodes
  -f --format string | FORMAT INSPECT
  --pretty | Print text instead of JSON
node ls | 0 | [OPTIONS] | Show each node with its state and role
  = docker node ls, docker node list
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -q --quiet | Print IDs alone
node promote | 1+ | NODE [NODE...] | Turn workers into managers
node ps | 0+ | [OPTIONS] [NODE...] | Show the tasks of this node, or of others
  -f --filter filter | Only those that match, as key=value
  --format string | Go template for each row
  --no-resolve | Print IDs in the place of names
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
node rm | 1+ | [OPTIONS] NODE [NODE...] | Strike nodes from the member list
  = docker node rm, docker node remove
  -f --force | Also a node that is still up
node update | 1 | [OPTIONS] NODE | Change a node's role, labels or availability
  --availability string | Whether the node takes and keeps tasks ("active", "pause", "drain")
  --label-add list | Set this label, as key=value
  --label-rm list | Drop the label with this key
  --role string | Its role ("worker", "manager")
stack {manager} |  | [OPTIONS] | Work with services that a file describes
  --orchestrator string {deprecated} | option will be ignored
stack config | 0 | [OPTIONS] | Print the files as one, with variables filled in
  --orchestrator string {deprecated} | option will be ignored
  -c --compose-file strings | Stack file; "-" is the input
  --skip-interpolation | Leave the variables as they are written
stack deploy | 1 | [OPTIONS] STACK | Make the swarm match a stack's files
  = docker stack deploy, docker stack up
  --orchestrator string {deprecated} | option will be ignored
  -c --compose-file strings | Stack file; "-" is the input
  -d --detach | Return before the tasks run (default true)
  --prune | Delete the stack's services that the files lack
  -q --quiet | Wait without progress bars
  --resolve-image string | When tags are pinned to digests ("always", "changed", "never") (default "always")
  --with-registry-auth | Hand your registry login to the nodes
stack ls | 0 | [OPTIONS] | Show each stack with its number of services
  = docker stack ls, docker stack list
  --orchestrator string {deprecated} | option will be ignored
  --format string | FORMAT
stack ps | 1 | [OPTIONS] STACK | Show where a stack's tasks run
  --orchestrator string {deprecated} | option will be ignored
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  --no-resolve | Print IDs in the place of names
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
stack rm | 1+ | [OPTIONS] STACK [STACK...] | Delete stacks with their services and networks
  = docker stack rm, docker stack remove, docker stack down
  --orchestrator string {deprecated} | option will be ignored
  -d --detach | Return before the tasks are gone (default true)
stack services | 1 | [OPTIONS] STACK | Show a stack's services with their replicas
  --orchestrator string {deprecated} | option will be ignored
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -q --quiet | Print IDs alone
secret {manager 1.25} |  |  | Work with confidential files for services
secret create | 1-2 | [OPTIONS] SECRET [file|-] | Store a file or the input as a secret
  -d --driver string | Plugin that supplies the content
  -l --label list | Label to set, as key=value
  --template-driver string | Fill the content in for each task: golang
secret inspect | 1+ | [OPTIONS] SECRET [SECRET...] | Print the record of secrets, without content
  -f --format string | FORMAT INSPECT
  --pretty | Print text instead of JSON
secret ls | 0 | [OPTIONS] | Show the names of the stored secrets
  = docker secret ls, docker secret list
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -q --quiet | Print IDs alone
secret rm | 1+ | SECRET [SECRET...] | Delete secrets that no service uses
  = docker secret rm, docker secret remove
config {manager 1.30} |  |  | Work with plain files for services
config create | 2 | [OPTIONS] CONFIG file|- | Store a file or the input as a config
  -l --label list | Label to set, as key=value
  --template-driver string | Fill the content in for each task: golang
config inspect | 1+ | [OPTIONS] CONFIG [CONFIG...] | Print the full record of configs
  -f --format string | FORMAT INSPECT
  --pretty | Print text instead of JSON
config ls | 0 | [OPTIONS] | Show the names of the stored configs
  = docker config ls, docker config list
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -q --quiet | Print IDs alone
config rm | 1+ | CONFIG [CONFIG...] | Delete configs that no service uses
  = docker config rm, docker config remove
`;
