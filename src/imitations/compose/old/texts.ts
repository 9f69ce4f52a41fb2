/**
 * The help of `docker-compose`, with the commands and options of 1.29.2. The parser reads the options from this text.
 */
export const mainText = `Run the services of a Compose file on one engine.

Usage:
  docker-compose [-f <arg>...] [--profile <name>...] [options] [--] [COMMAND] [ARGS...]
  docker-compose -h|--help

Options:
  -f, --file FILE             File of the project; later ones override (default: docker-compose.yml)
  -p, --project-name NAME     Prefix of the containers' names (default: directory name)
  --profile NAME              Also the services of this profile
  -c, --context NAME          Saved engine to use
  --verbose                   Say more about the work
  --log-level LEVEL           Least weight of the messages that are shown (DEBUG, INFO, WARNING, ERROR, CRITICAL)
  --ansi (never|always|auto)  When the output has colours
  --no-ansi                   Older form of --ansi never
  -v, --version               Print the release of Compose
  -H, --host HOST             Address of the engine

  --tls                       Encrypt the connection
  --tlscacert CA_PATH         File with the authority that signed the engine
  --tlscert CLIENT_CERT_PATH  File with your certificate
  --tlskey TLS_KEY_PATH       File with your private key
  --tlsverify                 Encrypt, and check the engine's certificate
  --skip-hostname-check       Accept a certificate for another name
  --project-directory PATH    Folder that paths start from (default: the path of the Compose file)
  --compatibility             Apply limits and replicas below "deploy"
  --env-file PATH             File with variables, instead of .env

Commands:
  build              Make the images of services that have a build
  config             Print the files as one, with variables filled in
  create             Prepare the containers without starting them
  down               Take the project's containers and networks away
  events             Watch what happens to the project's containers
  exec               Start another process inside a service's container
  help               Explain one of these commands
  images             Show the image of each container
  kill               Signal the containers, by default with SIGKILL
  logs               Print what the containers wrote
  pause              Freeze the containers
  port               Show the host port that leads to a service's port
  ps                 Show the project's containers
  pull               Fetch the images from their registries
  push               Send the images to their registries
  restart            Stop the containers and start them again
  rm                 Delete the containers that have ended
  run                Start an extra container of a service for one job
  scale              Change how many containers services have
  start              Run the containers that exist already
  stop               End the containers, but keep them
  top                Show what runs inside the containers
  unpause            Let frozen containers go on
  up                 Make the engine match the project's files
  version            Print the release of Compose
`;

/** The help of each `docker-compose` command, after a line `=== NAME`. */
export const commandTexts = `
=== build
Make the images of services that have a build.

Usage: build [options] [--build-arg key=val...] [--] [SERVICE...]

Options:
    --build-arg key=val     Value for an ARG, as NAME=value
    --compress              Pack the folder before it is sent
    --force-rm              Delete the steps' containers after a failure, too
    -m, --memory MEM        Most memory; beyond it a process is killed
    --no-cache              Run each step again
    --no-rm                 Keep the steps' containers
    --parallel              Several images at one time
    --progress string       Look of the progress: auto, plain or tty
    --pull                  Look for a newer base image
    -q, --quiet             Show no progress
=== config
Print the files as one, with variables filled in.

Usage: config [options]

Options:
    --resolve-image-digests  Ask the registries for each tag's digest
    --no-interpolate         Leave the variables as they are written
    -q, --quiet              Print only errors
    --profiles               Only the names of the profiles
    --services               Only the names of the services
    --volumes                Only the names of the volumes
    --hash="*"               Only the checksums of these services; "*" means all
=== create
Prepare the containers without starting them.
Deprecated: "up --no-start" does the same.

Usage: create [options] [SERVICE...]

Options:
    --force-recreate       Replace containers although nothing differs
    --no-recreate          Keep containers although they differ
    --no-build             Never make an image
    --build                Make the images first
=== down
Take the project's containers and networks away.
Volumes, images and everything external stay.

Usage: down [options]

Options:
    --rmi type              Delete images, too: all, or local for those without a name
    -v, --volumes           Delete the volumes and their data, too
    --remove-orphans        Delete containers whose service left the files
    -t, --timeout TIMEOUT   Seconds between the stop signal and SIGKILL (default: 10)
=== events
Watch what happens to the project's containers.

Usage: events [options] [--] [SERVICE...]

Options:
    --json      One JSON object for each line
=== exec
Start another process inside a service's container.

Usage: exec [options] [-e KEY=VAL...] [--] SERVICE COMMAND [ARGS...]

Options:
    -d, --detach      Return at once, and leave it running
    --privileged      Lift the restrictions, and grant all capabilities
    -u, --user USER   Account to run as: user[:group], by name or number
    -T                Give the process no terminal
    --index=index     Which replica, counted from 1 [default: 1]
    -e, --env KEY=VAL Variable for the process, as NAME=value
    -w, --workdir DIR Folder that the process starts in
=== help
Explain one of these commands.

Usage: help [COMMAND]
=== images
Show the image of each container.

Usage: images [options] [--] [SERVICE...]

Options:
    -q, --quiet  Print IDs alone
=== kill
Signal the containers, by default with SIGKILL.

Usage: kill [options] [--] [SERVICE...]

Options:
    -s SIGNAL         Which signal (default: SIGKILL)
=== logs
Print what the containers wrote.

Usage: logs [options] [--] [SERVICE...]

Options:
    --no-color              Leave the colours out
    -f, --follow            Keep printing new lines
    -t, --timestamps        Put the time before each line
    --tail="all"            Only so many of the last lines
    --no-log-prefix         Leave the container's name out of each line
=== pause
Freeze the containers.

Usage: pause [SERVICE...]
=== port
Show the host port that leads to a service's port.

Usage: port [options] [--] SERVICE PRIVATE_PORT

Options:
    --protocol=proto  Protocol of the port [default: tcp]
    --index=index     Which replica, counted from 1 [default: 1]
=== ps
Show the project's containers.

Usage: ps [options] [--] [SERVICE...]

Options:
    -q, --quiet          Print IDs alone
    --services           Only the names of the services
    --filter KEY=VAL     Only those that match, as key=value
    -a, --all            Also ended ones, and those of "run"
=== pull
Fetch the images from their registries.

Usage: pull [options] [--] [SERVICE...]

Options:
    --ignore-pull-failures  Go on after an error
    --parallel              Several images at one time
    --no-parallel           One image after the other
    -q, --quiet             Show no progress
    --include-deps          Also the services that they need
=== push
Send the images to their registries.

Usage: push [options] [--] [SERVICE...]

Options:
    --ignore-push-failures  Go on after an error
=== restart
Stop the containers and start them again.

Usage: restart [options] [--] [SERVICE...]

Options:
  -t, --timeout TIMEOUT      Seconds between the stop signal and SIGKILL (default: 10)
=== rm
Delete the containers that have ended.
Their files are lost, except those in volumes.

Usage: rm [options] [--] [SERVICE...]

Options:
    -f, --force   Skip the question
    -s, --stop    End those that still run first
    -v            Delete their anonymous volumes, too
    -a, --all     Does nothing any more
=== run
Start an extra container of a service for one job.

Usage:
    run [options] [-v VOLUME...] [-p PORT...] [-e KEY=VAL...] [-l KEY=VALUE...] [--]
        SERVICE [COMMAND] [ARGS...]

Options:
    -d, --detach          Return at once, and leave it running
    --name NAME           Its name
    --entrypoint CMD      Program to run instead of the image's
    -e KEY=VAL            Variable for the process
    -l, --label KEY=VAL   Label to set, as key=value
    -u, --user=""         Account to run as: user[:group], by name or number
    --no-deps             Leave the services that they need alone
    --rm                  Delete it when it ends
    -p, --publish=[]      Port to open on the host, as outer:inner
    --service-ports       Open the ports that the file names
    --use-aliases         Answer to the service's DNS names
    -v, --volume=[]       Volume or host path, as source:target[:options] (default [])
    -T                    Give the process no terminal
    -w, --workdir=""      Folder that the process starts in
=== scale
Change how many containers services have.
Deprecated: "up --scale" does the same.

Usage: scale [options] [SERVICE=NUM...]

Options:
  -t, --timeout TIMEOUT      Seconds between the stop signal and SIGKILL (default: 10)
=== start
Run the containers that exist already.

Usage: start [SERVICE...]
=== stop
End the containers, but keep them.

Usage: stop [options] [--] [SERVICE...]

Options:
  -t, --timeout TIMEOUT      Seconds between the stop signal and SIGKILL (default: 10)
=== top
Show what runs inside the containers.

Usage: top [SERVICE...]
=== unpause
Let frozen containers go on.

Usage: unpause [SERVICE...]
=== up
Make the engine match the project's files.
It replaces the containers whose image or settings differ.
Without -d it shows their output, and Ctrl-C stops them.

Usage: up [options] [--scale SERVICE=NUM...] [--] [SERVICE...]

Options:
    -d, --detach               Return at once, and leave them running
    --no-color                 Leave the colours out
    --quiet-pull               Fetch images silently
    --no-deps                  Leave the services that they need alone
    --force-recreate           Replace containers although nothing differs
    --always-recreate-deps     Also replace the containers that they need
    --no-recreate              Keep containers although they differ
    --no-build                 Never make an image
    --no-start                 Only prepare the containers
    --build                    Make the images first
    --abort-on-container-exit  End everything once one container ends; not with -d
    --attach-dependencies      Also show the output of the services that they need
    -t, --timeout TIMEOUT      Seconds between the stop signal and SIGKILL (default: 10)
    -V, --renew-anon-volumes   Give replaced containers empty anonymous volumes
    --remove-orphans           Delete containers whose service left the files
    --exit-code-from SERVICE   End with this service, and with its status
    --scale SERVICE=NUM        So many containers, whatever the file says
    --no-log-prefix            Leave the container's name out of each line
=== version
Print the release of Compose.

Usage: version [--short]

Options:
    --short     Print the bare number
`;
