/** The definitions of the service commands. */
export const serviceTree = `
+service
  --cap-add list | Kernel capability to grant
  --cap-drop list | Kernel capability to withhold
  --credential-spec credential-spec | Windows: source of the gMSA account
  -d --detach | Return before the tasks run
  --entrypoint command | Program to run instead of the image's
  --health-cmd string | Shell line that tests the container
  --health-interval duration | Pause between two tests (ms|s|m|h)
  --health-retries int | Failed tests in a row that mean unhealthy
  --health-start-interval duration {1.44} | Pause between two tests while it starts (ms|s|m|h)
  --health-start-period duration | First period, in which failed tests don't count (ms|s|m|h)
  --health-timeout duration | A slower test has failed (ms|s|m|h)
  --hostname string | Name that the container calls itself
  --init | Put a small init at PID 1
  --isolation string | Windows: process or hyperv
  --limit-cpu decimal | Most cores for each task
  --limit-memory bytes | Most memory for each task
  --limit-pids int | Most processes for each task (default 0 = unlimited)
  --log-driver string | Where the output goes
  --log-opt list | Setting of the log driver, as key=value
  --max-concurrent uint | Most tasks of a job at one time (default equal to --replicas)
  --memory-swap bytes {1.52} | Most swap for each task; -1 has no limit
  --memory-swappiness int {1.52} | Readiness to swap, from 0 to 100 (default -1)
  --no-healthcheck | Never test, whatever the image says
  --no-resolve-image | Keep the tag instead of pinning a digest
  --oom-score-adj int {1.46} | From -1000 to 1000; higher is killed first without memory
  -q --quiet | Wait without progress bars
  --read-only | Forbid writing outside of mounts
  --replicas uint | How many copies run
  --replicas-max-per-node uint | Most copies on one node (default 0 = unlimited)
  --reserve-cpu decimal | Cores that a node must have free
  --reserve-memory bytes | Memory that a node must have free
  --restart-max-attempts uint | Stop replacing a task after so many tries
  --restart-window duration | Only tries within this period count (ns|us|ms|s|m|h)
  --stop-signal string | The program ends on this signal
  -t --tty | Give the process a terminal
  -u --user string | Account to run as: user[:group], by name or number
  --with-registry-auth | Hand your registry login to the nodes
  -w --workdir string | Folder that the process starts in
service {manager} |  |  | Work with a swarm's services
service create | 1+ verbatim | [OPTIONS] IMAGE [COMMAND] [ARG...] | Start a service whose tasks run an image
  +service
  --config config | Config to put into the containers as a file
  --constraint list | Condition that a task's node must meet
  --container-label list | Label for each container, as key=value
  --dns list | Name server for outside names
  --dns-option list | Entry for the options line of resolv.conf
  --dns-search list | Domain to try behind short names
  --endpoint-mode string | The name gives one address (vip) or the tasks' (dnsrr) (default "vip")
  -e --env list | Variable for the process, as NAME=value
  --env-file list | File with NAME=value lines for the process
  --generic-resource list | Special resource that a node must have free
  --group list | Further group of the process
  --host list | Entry for /etc/hosts, as name:address
  -l --label list | Label to set, as key=value
  --mode string | How tasks are counted ("replicated", "global", "replicated-job", "global-job") (default "replicated")
  --mount mount | Volume, host path or tmpfs, as key=value pairs
  --name string | Its name
  --network network | Network to join
  --placement-pref pref | Label to spread the tasks over
  -p --publish port | Port to open on the nodes, as outer:inner
  --restart-condition string | Which ended tasks are replaced ("none", "on-failure", "any") (default "any")
  --restart-delay duration | Pause before a task is replaced (ns|us|ms|s|m|h) (default 5s)
  --rollback-delay duration | Pause between the batches of a rollback (ns|us|ms|s|m|h) (default 0s)
  --rollback-failure-action string | The step after a failed rollback ("pause", "continue") (default "pause")
  --rollback-max-failure-ratio float | Share of tasks that may fail in a rollback (default 0)
  --rollback-monitor duration | A task that ends sooner fails the rollback (ns|us|ms|s|m|h) (default 5s)
  --rollback-order string | Whether tasks overlap in a rollback ("start-first", "stop-first") (default "stop-first")
  --rollback-parallelism uint | Tasks in each batch of a rollback; 0 takes all (default 1)
  --secret secret | Secret to put below /run/secrets
  --stop-grace-period duration | Time between the stop signal and SIGKILL (ns|us|ms|s|m|h) (default 10s)
  --sysctl list | Kernel parameter, as name=value
  --ulimit ulimit | Limit of the process, as name=soft[:hard] (default [])
  --update-delay duration | Pause between the batches of an update (ns|us|ms|s|m|h) (default 0s)
  --update-failure-action string | The step after a failed update ("pause", "continue", "rollback") (default "pause")
  --update-max-failure-ratio float | Share of tasks that may fail in an update (default 0)
  --update-monitor duration | A task that ends sooner fails the update (ns|us|ms|s|m|h) (default 5s)
  --update-order string | Whether old and new tasks overlap ("start-first", "stop-first") (default "stop-first")
  --update-parallelism uint | Tasks in each batch of an update; 0 takes all (default 1)
service inspect | 1+ | [OPTIONS] SERVICE [SERVICE...] | Print the full record of services
  -f --format string | FORMAT INSPECT
  --pretty | Print text instead of JSON
service logs | 1 | [OPTIONS] SERVICE|TASK | Print what a service's tasks wrote
  --details | Add the attributes of each line
  -f --follow | Keep printing new lines
  --no-resolve | Print IDs in the place of names
  --no-task-ids | Leave the task's ID out of each line
  --no-trunc | Keep long values whole
  --raw | Print the bare lines
  --since string | Begin at this time, or so long ago, as 10m
  -n --tail string | Only so many of the last lines (default "all")
  -t --timestamps | Put the time before each line
service ls | 0 | [OPTIONS] | Show each service with its replicas
  = docker service ls, docker service list
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -q --quiet | Print IDs alone
service ps | 1+ | [OPTIONS] SERVICE [SERVICE...] | Show where the tasks of services run
  -f --filter filter | Only those that match, as key=value
  --format string | Go template for each row
  --no-resolve | Print IDs in the place of names
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
service rm | 1+ | SERVICE [SERVICE...] | Delete services and stop their tasks
  = docker service rm, docker service remove
service rollback | 1 | [OPTIONS] SERVICE | Go back to a service's previous spec
  -d --detach | Return before the tasks run
  -q --quiet | Wait without progress bars
service scale | 1+ | SERVICE=REPLICAS [SERVICE=REPLICAS...] | Change how many tasks services have
  -d --detach | Return before the tasks run
service update | 1 | [OPTIONS] SERVICE | Change a service's spec and roll it out
  +service
  --args command | New arguments of the program
  --config-add config | Give the containers this config
  --config-rm list | Take this config away
  --constraint-add list | New condition for the nodes
  --constraint-rm list | Drop this condition
  --container-label-add list | Set this label on the containers
  --container-label-rm list | Drop the containers' label with this key
  --dns-add list | Also ask this name server
  --dns-option-add list | Put this option into resolv.conf
  --dns-option-rm list | Take this option out of resolv.conf
  --dns-rm list | Stop asking this name server
  --dns-search-add list | Also try this domain
  --dns-search-rm list | Stop trying this domain
  --endpoint-mode string | The name gives one address (vip) or the tasks' (dnsrr)
  --env-add list | Set NAME=value
  --env-rm list | Unset this variable
  --force | Replace the tasks although nothing differs
  --generic-resource-add list | Also require this special resource
  --generic-resource-rm list | Stop requiring this special resource
  --group-add list | Put the process into this group, too
  --group-rm list | Take the process out of this group
  --host-add list | Put name:address into /etc/hosts
  --host-rm list | Take this entry out of /etc/hosts
  --image string | Run this image from now on
  --label-add list | Set this label, as key=value
  --label-rm list | Drop the label with this key
  --mount-add mount | Mount this, replacing a mount at its target
  --mount-rm list | Unmount the path in the container
  --network-add network | Join this network
  --network-rm list | Leave this network
  --placement-pref-add pref | Also spread the tasks over this label
  --placement-pref-rm pref | Stop spreading over this label
  --publish-add port | Open this port on the nodes
  --publish-rm port | Close the ports that lead to this inner port
  --restart-condition string | Which ended tasks are replaced ("none", "on-failure", "any")
  --restart-delay duration | Pause before a task is replaced (ns|us|ms|s|m|h)
  --rollback | Go back to the spec before this one
  --rollback-delay duration | Pause between the batches of a rollback (ns|us|ms|s|m|h)
  --rollback-failure-action string | The step after a failed rollback ("pause", "continue")
  --rollback-max-failure-ratio float | Share of tasks that may fail in a rollback
  --rollback-monitor duration | A task that ends sooner fails the rollback (ns|us|ms|s|m|h)
  --rollback-order string | Whether tasks overlap in a rollback ("start-first", "stop-first")
  --rollback-parallelism uint | Tasks in each batch of a rollback; 0 takes all
  --secret-add secret | Give the containers this secret
  --secret-rm list | Take this secret away
  --stop-grace-period duration | Time between the stop signal and SIGKILL (ns|us|ms|s|m|h)
  --sysctl-add list | Set this kernel parameter
  --sysctl-rm list | Unset this kernel parameter
  --ulimit-add ulimit | Set this limit of the process (default [])
  --ulimit-rm list | Unset this limit of the process
  --update-delay duration | Pause between the batches of an update (ns|us|ms|s|m|h)
  --update-failure-action string | The step after a failed update ("pause", "continue", "rollback")
  --update-max-failure-ratio float | Share of tasks that may fail in an update
  --update-monitor duration | A task that ends sooner fails the update (ns|us|ms|s|m|h)
  --update-order string | Whether old and new tasks overlap ("start-first", "stop-first")
  --update-parallelism uint | Tasks in each batch of an update; 0 takes all
`;
