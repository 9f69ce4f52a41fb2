/** The definitions of the container commands, except `run` and `create`. */
export const containerTree = `
container |  |  | Work with this engine's containers
container attach | 1 | [OPTIONS] CONTAINER | Join your terminal to a container's main process
  = docker container attach, docker attach
  --detach-keys string | Keys that let go of it, instead of Ctrl-P Ctrl-Q
  --no-stdin | Watch without passing your input
  --sig-proxy | Hand signals such as Ctrl-C on (default true)
container commit | 1-2 verbatim | [OPTIONS] CONTAINER [REPOSITORY[:TAG]] | Save a container's files as an image
  = docker container commit, docker commit
  -a --author string | Name to record as the image's maker
  -c --change list | Dockerfile line for the new image, as CMD or ENV
  -m --message string | Comment for the image's history
  -p --pause | Freeze it while its files are read (default true)
container cp | 2 | [OPTIONS] CONTAINER:SRC_PATH DEST_PATH|-\\n\tdocker cp [OPTIONS] SRC_PATH|- CONTAINER:DEST_PATH | Carry files into or out of a container
  = docker container cp, docker cp
  -a --archive | Keep the owners of the files
  -L --follow-link | Take what a link at the source leads to
  -q --quiet | Show no progress
container diff | 1 | CONTAINER | Show the paths that differ from the image
  = docker container diff, docker diff
container exec | 2+ verbatim | [OPTIONS] CONTAINER COMMAND [ARG...] | Start another process inside a container
  = docker container exec, docker exec
  -d --detach | Return at once, and leave it running
  --detach-keys string | Keys that let go of it, instead of Ctrl-P Ctrl-Q
  -e --env list | Variable for the process, as NAME=value
  --env-file list | File with NAME=value lines for the process
  -i --interactive | Pass your input to the process
  --privileged | Lift the restrictions, and grant all capabilities
  -t --tty | Give the process a terminal
  -u --user string | Account to run as: user[:group], by name or number
  -w --workdir string | Folder that the process starts in
container export | 1 | [OPTIONS] CONTAINER | Pack a container's files with tar
  = docker container export, docker export
  -o --output string | File to write; else the standard output
container inspect | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Print the full record of containers
  -f --format string | FORMAT INSPECT
  -s --size | Add the space that a container's files take
container kill | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Signal containers, by default with SIGKILL
  = docker container kill, docker kill
  -s --signal string | Which signal, by name or number
container logs | 1 | [OPTIONS] CONTAINER | Print what a container wrote
  = docker container logs, docker logs
  --details | Add the attributes of each line
  -f --follow | Keep printing new lines
  --since string | Begin at this time, or so long ago, as 10m
  -n --tail string | Only so many of the last lines (default "all")
  -t --timestamps | Put the time before each line
  --until string | End at this time, or so long ago, as 10m
container ls | 0 | [OPTIONS] | Show the containers that run
  = docker container ls, docker container list, docker container ps, docker ps
  -a --all | Also those that have ended
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  -n --last int | Only so many of the newest, in any state (default -1)
  -l --latest | Only the newest, in any state
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
  -s --size | Add the space that a container's files take
container pause | 1+ | CONTAINER [CONTAINER...] | Freeze containers
  = docker container pause, docker pause
container port | 1-2 | CONTAINER [PRIVATE_PORT[/PROTO]] | Show the host ports that lead to a container
  = docker container port, docker port
container prune | 0 | [OPTIONS] | Delete every container that has ended
  --filter filter | Only those that match, as key=value
  -f --force | Skip the question
container rename | 2 | CONTAINER NEW_NAME | Give a container another name
  = docker container rename, docker rename
container restart | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Stop containers and start them again
  = docker container restart, docker restart
  --time int {deprecated} | use --timeout instead
  -s --signal string | Which signal, by name or number
  -t --timeout int | Seconds between the stop signal and SIGKILL
container rm | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Delete containers
  = docker container rm, docker container remove, docker rm
  -f --force | Kill it first if it runs
  -l --link | Delete a link of this name instead
  -v --volumes | Delete its anonymous volumes, too
container start | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Run containers that exist already
  = docker container start, docker start
  -a --attach | Stay, and show its output
  --checkpoint string {experimental linux} | Go on from this saved state
  --checkpoint-dir string {experimental linux} | Folder with the saved states
  --detach-keys string | Keys that let go of it, instead of Ctrl-P Ctrl-Q
  -i --interactive | Pass your input to the process
container stats | 0+ | [OPTIONS] [CONTAINER...] | Watch the CPU, memory and traffic of containers
  = docker container stats, docker stats
  -a --all | Also those that have ended
  --format string | FORMAT
  --no-stream | Print one sample and end
  --no-trunc | Keep long values whole
container stop | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Ask containers to end, and kill them later
  = docker container stop, docker stop
  --time int {deprecated} | use --timeout instead
  -s --signal string | Which signal, by name or number
  -t --timeout int | Seconds between the stop signal and SIGKILL
container top | 1+ verbatim | CONTAINER [ps OPTIONS] | Show what runs inside a container
  = docker container top, docker top
container unpause | 1+ | CONTAINER [CONTAINER...] | Let frozen containers go on
  = docker container unpause, docker unpause
container update | 1+ | [OPTIONS] CONTAINER [CONTAINER...] | Change the limits or restart policy of containers
  = docker container update, docker update
  --kernel-memory bytes {hidden} | Most memory for the kernel's own data
  --blkio-weight uint16 | Share of disk time, from 10 to 1000; 0 sets none (default 0)
  --cpu-period int | Microseconds that --cpu-quota refers to
  --cpu-quota int | Microseconds of CPU time in each period
  --cpu-rt-period int | Microseconds that --cpu-rt-runtime refers to
  --cpu-rt-runtime int | Microseconds at real-time priority in each period
  -c --cpu-shares int | Weight when containers compete for cores
  --cpus decimal | Most cores, as 1.5
  --cpuset-cpus string | Pin it to these cores, as 0-2 or 1,3
  --cpuset-mems string | Pin it to these NUMA nodes, as 0-2 or 1,3
  -m --memory bytes | Most memory; beyond it a process is killed
  --memory-reservation bytes | Memory that it keeps when the host runs short
  --memory-swap bytes | Most memory and swap together; -1 has no limit
  --pids-limit int | Most processes; -1 has no limit
  --restart string | When the engine starts it again
container wait | 1+ | CONTAINER [CONTAINER...] | Print the exit status of containers once they end
  = docker container wait, docker wait
`;
