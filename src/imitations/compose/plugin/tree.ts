/** The commands of Compose 2.36.2, in the text format that `docker/tree/parse.ts` reads. */
export const composeTree = `
+all
  --dry-run | Only say what would happen
compose |  |  | Run the services of a Compose file on one engine
  --all-resources | Also networks and volumes that no service names
  --ansi string | When the output has colours ("never"|"always"|"auto") (default "auto")
  --compatibility | Name containers as version 1 did
  --dry-run | Only say what would happen
  --env-file stringArray | File with variables, instead of .env
  -f --file stringArray | File of the project; later ones override
  --no-ansi {hidden} | Older form of --ansi never
  --parallel int | Most engine calls at one time; -1 has no limit (default -1)
  --profile stringArray | Also the services of this profile
  --progress string | Look of the progress: auto, tty, plain, json or quiet (default "auto")
  --project-directory string | Folder that paths start from; else that of the first file
  -p --project-name string | Prefix of the containers' names
  --verbose {hidden} | Say more about the work
  -v --version {hidden} | Print the release of Compose
  --workdir string {hidden} | Older name of --project-directory
compose attach | 1 | [OPTIONS] SERVICE | Join your terminal to a service's main process
  +all
  --detach-keys string | Keys that let go of it, instead of Ctrl-P Ctrl-Q
  --index int | Which replica, counted from 1
  --no-stdin | Watch without passing your input
  --sig-proxy | Hand signals such as Ctrl-C on (default true)
compose build | 0+ | [OPTIONS] [SERVICE...] | Make the images of services that have a build
  +all
  --build-arg stringArray | Value for an ARG, as NAME=value
  --builder string | Which builder does the work
  --check | Only look for errors
  --compress {hidden} | Pack the folder before it is sent (default true)
  --force-rm {hidden} | Delete the steps' containers after a failure, too (default true)
  -m --memory bytes | Most memory; beyond it a process is killed
  --no-cache | Run each step again
  --no-rm {hidden} | Keep the steps' containers
  --parallel {hidden} | Several images at one time (default true)
  --print | Write the plan for "buildx bake" instead
  --progress string {hidden} | Look of the progress: auto, tty, plain, json or quiet (default "auto")
  --pull | Look for a newer base image
  --push | Send the images to their registries afterwards
  -q --quiet | Show no progress
  --ssh string | Agent or key for the RUN steps; "default" is your agent
  --with-dependencies | Also the services that they need
compose commit | 1-2 | [OPTIONS] SERVICE [REPOSITORY[:TAG]] | Save the files of a service's container as an image
  +all
  -a --author string | Name to record as the image's maker
  -c --change list | Dockerfile line for the new image, as CMD or ENV
  --index int | Which replica, counted from 1
  -m --message string | Comment for the image's history
  -p --pause | Freeze it while its files are read (default true)
compose config | 0+ | [OPTIONS] [SERVICE...] | Print the files as one, with variables filled in
  +all
  --environment | Only the variables that fill the files in
  --format string | yaml or json
  --hash string | Only the checksums of these services; "*" means all
  --images | Only the names of the images
  --lock-image-digests | Write a second file that pins each image
  --no-consistency | Accept references that lead nowhere
  --no-env-resolution | Leave env_file unread
  --no-interpolate | Leave the variables as they are written
  --no-normalize | Add no implied values
  --no-path-resolution | Leave relative paths as they are
  -o --output string | File to write; else the standard output
  --profiles | Only the names of the profiles
  -q --quiet | Print only errors
  --resolve-image-digests | Ask the registries for each tag's digest
  --services | Only the names of the services
  --variables | Only the variables that the files use
  --volumes | Only the names of the volumes
compose cp | 2 | [OPTIONS] SERVICE:SRC_PATH DEST_PATH|-\\n\\tdocker compose cp [OPTIONS] SRC_PATH|- SERVICE:DEST_PATH | Carry files into or out of a service's container
  +all
  --all | Also the containers of "run"
  -a --archive | Keep the owners of the files
  -L --follow-link | Take what a link at the source leads to
  --index int | Which replica, counted from 1
compose create | 0+ | [OPTIONS] [SERVICE...] | Prepare the containers without starting them
  +all
  --build | Make the images first
  --force-recreate | Replace containers although nothing differs
  --no-build | Never make an image
  --no-recreate | Keep containers although they differ
  --pull string | When the image is fetched ("always"|"missing"|"never"|"build") (default "policy")
  --quiet-pull | Fetch images silently
  --remove-orphans | Delete containers whose service left the files
  --scale stringArray | SERVICE=NUM, instead of the file's \`scale\`
  -y --yes | Skip the questions
compose down | 0+ | [OPTIONS] [SERVICES] | Take the project's containers and networks away
  +all
  --remove-orphans | Delete containers whose service left the files
  --rmi string | Delete images, too; local spares those that the files name ("local"|"all")
  -t --timeout int | Seconds between the stop signal and SIGKILL
  -v --volumes | Delete the volumes and their data, too
compose events | 0+ | [OPTIONS] [SERVICE...] | Watch what happens to the project's containers
  +all
  --json | One JSON object for each line
compose exec | 2+ verbatim | [OPTIONS] SERVICE COMMAND [ARGS...] | Start another process inside a service's container
  +all
  -d --detach | Return at once, and leave it running
  -e --env stringArray | Variable for the process, as NAME=value
  --index int | Which replica, counted from 1
  -i --interactive {hidden} | Pass your input to the process (default true)
  -T --no-TTY | Run \`docker compose exec\` without a terminal
  --privileged | Lift the restrictions, and grant all capabilities
  -t --tty {hidden} | Give the process a terminal (default true)
  -u --user string | Account to run as: user[:group], by name or number
  -w --workdir string | Folder that the process starts in
compose export | 1 | [OPTIONS] SERVICE | Pack the files of a service's container with tar
  +all
  --index int | Which replica, counted from 1
  -o --output string | File to write; else the standard output
compose images | 0+ | [OPTIONS] [SERVICE...] | Show the image of each container
  +all
  --format string | table or json (default "table")
  -q --quiet | Print IDs alone
compose kill | 0+ | [OPTIONS] [SERVICE...] | Signal the containers, by default with SIGKILL
  +all
  --remove-orphans | Delete containers whose service left the files
  -s --signal string | Which signal, by name or number (default "SIGKILL")
compose logs | 0+ | [OPTIONS] [SERVICE...] | Print what the containers wrote
  +all
  -f --follow | Keep printing new lines
  --index int | Which replica, counted from 1
  --no-color | Leave the colours out
  --no-log-prefix | Leave the container's name out of each line
  --since string | Begin at this time, or so long ago, as 10m
  -n --tail string | Only so many of the last lines (default "all")
  -t --timestamps | Put the time before each line
  --until string | End at this time, or so long ago, as 10m
compose ls | 0 | [OPTIONS] | Show the projects on this engine
  +all
  -a --all | Also those that have ended
  --filter filter | Only those that match, as key=value
  --format string | table or json (default "table")
  -q --quiet | Print names alone
compose pause | 0+ | [SERVICE...] | Freeze the containers
  +all
compose port | 2+ | [OPTIONS] SERVICE PRIVATE_PORT | Show the host port that leads to a service's port
  +all
  --index int | Which replica, counted from 1
  --protocol string | Protocol of the port (default "tcp")
compose ps | 0+ | [OPTIONS] [SERVICE...] | Show the project's containers
  +all
  -a --all | Also ended ones, and those of "run"
  --filter string | Only those that match, as key=value
  --format string | table, json or a Go template (default "table")
  --no-trunc | Keep long values whole
  --orphans | Also containers whose service left the files (default true)
  -q --quiet | Print IDs alone
  --services | Only the names of the services
  --status stringArray | Only in this state: created, running, paused, restarting, removing, exited or dead
compose publish | 1 | [OPTIONS] REPOSITORY[:TAG] | Store the project in a registry
  +all
  --oci-version string | Release of the OCI format; else the registry decides
  --resolve-image-digests | Ask the registries for each tag's digest
  --with-env | Store the variables, too
  -y --yes | Skip the questions
compose pull | 0+ | [OPTIONS] [SERVICE...] | Fetch the images from their registries
  +all
  --ignore-buildable | Skip services that have a build
  --ignore-pull-failures | Go on after an error
  --include-deps | Also the services that they need
  --no-parallel {hidden} | One image after the other (default true)
  --parallel {hidden} | Several images at one time (default true)
  --policy string | When an image is fetched ("missing"|"always")
  -q --quiet | Show no progress
compose push | 0+ | [OPTIONS] [SERVICE...] | Send the images to their registries
  +all
  --ignore-push-failures | Go on after an error
  --include-deps | Also the services that they need
  -q --quiet | Show no progress
compose restart | 0+ | [OPTIONS] [SERVICE...] | Stop the containers and start them again
  +all
  --no-deps | Leave the services that they need alone
  -t --timeout int | Seconds between the stop signal and SIGKILL
compose rm | 0+ | [OPTIONS] [SERVICE...] | Delete the containers that have ended
  +all
  -a --all {hidden} | Does nothing any more
  -f --force | Skip the question
  -s --stop | End those that still run first
  -v --volumes | Delete their anonymous volumes, too
compose run | 1+ verbatim | [OPTIONS] SERVICE [COMMAND] [ARGS...] | Start an extra container of a service for one job
  +all
  --build | Make the images first
  --cap-add list | Kernel capability to grant
  --cap-drop list | Kernel capability to withhold
  -d --detach | Return at once, and leave it running
  --entrypoint string | Program to run instead of the image's
  -e --env stringArray | Variable for the process, as NAME=value
  --env-from-file stringArray | File with NAME=value lines for the process
  -i --interactive | Pass your input to the process (default true)
  -l --label stringArray | Label to set, as key=value
  --name string | Its name
  -T --no-TTY | Give the process no terminal (default: auto-detected)
  --no-deps | Leave the services that they need alone
  -p --publish stringArray | Port to open on the host, as outer:inner
  --pull string | When the image is fetched ("always"|"missing"|"never") (default "policy")
  -q --quiet | Show no progress
  --quiet-build | Build silently
  --quiet-pull | Fetch images silently
  --remove-orphans | Delete containers whose service left the files
  --rm | Delete it when it ends
  -P --service-ports | Open the ports that the file names
  -t --tty {hidden} | Give the process a terminal (default true)
  --use-aliases | Answer to the service's DNS names
  -u --user string | Account to run as: user[:group], by name or number
  -v --volume stringArray | Volume or host path, as source:target[:options]
  -w --workdir string | Folder that the process starts in
compose scale | 1+ | [SERVICE=REPLICAS...] | Change how many containers services have
  +all
  --no-deps | Leave the services that they need alone
compose start | 0+ | [SERVICE...] | Run the containers that exist already
  +all
compose stats | 0+ | [OPTIONS] [SERVICE] | Watch the CPU, memory and traffic of the containers
  +all
  -a --all | Also those that have ended
  --format string | FORMAT
  --no-stream | Print one sample and end
  --no-trunc | Keep long values whole
compose stop | 0+ | [OPTIONS] [SERVICE...] | End the containers, but keep them
  +all
  -t --timeout int | Seconds between the stop signal and SIGKILL
compose top | 0+ | [SERVICES...] | Show what runs inside the containers
  +all
compose unpause | 0+ | [SERVICE...] | Let frozen containers go on
  +all
compose up | 0+ | [OPTIONS] [SERVICE...] | Make the engine match the project's files
  +all
  --abort-on-container-exit | End everything once one container ends; not with -d
  --abort-on-container-failure | End everything once one container fails; not with -d
  --always-recreate-deps | Also replace the containers that they need
  --attach stringArray | Show the output of these services alone
  --attach-dependencies | Also show the output of the services that they need
  --build | Make the images first
  -d --detach | Return at once, and leave them running
  --exit-code-from string | End with this service, and with its status
  --force-recreate | Replace containers although nothing differs
  --menu | Offer keys for actions below the output
  --no-attach stringArray | Hide the output of these services
  --no-build | Never make an image
  --no-color | Leave the colours out
  --no-deps | Leave the services that they need alone
  --no-log-prefix | Leave the container's name out of each line
  --no-recreate | Keep containers although they differ
  --no-start | Only prepare the containers
  --pull string | When the image is fetched ("always"|"missing"|"never") (default "policy")
  --quiet-pull | Fetch images silently
  --remove-orphans | Delete containers whose service left the files
  -V --renew-anon-volumes | Give replaced containers empty anonymous volumes
  --scale stringArray | SERVICE=NUM, instead of the file's \`scale\`
  -t --timeout int | Seconds between the stop signal and SIGKILL
  --timestamps | Put the time before each line
  --wait | Return when all run and are healthy
  --wait-timeout int | Seconds after which --wait gives up
  -w --watch | Also bring edits of the source in
  -y --yes | Skip the questions
compose version | 0 | [OPTIONS] | Print the release of Compose
  +all
  -f --format string | pretty or json (Default: pretty)
  --short | Print the bare number
compose wait | 1+ | SERVICE [SERVICE...] [OPTIONS] | Return when the containers have ended
  +all
  --down-project | Then take the whole project away
compose watch | 0+ | [SERVICE...] | Bring edits of the source into the containers
  +all
  --no-up | Expect that the services run already
  --prune | Delete the images that a build replaces (default true)
  --quiet | Build silently
`;
