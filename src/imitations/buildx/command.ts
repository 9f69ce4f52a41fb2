import type { Command } from '../../terminal/docker';
import { parseTree } from '../../terminal/docker/tree/parse';

/**
 * The commands and flags of `docker buildx`, in the format of docker's command tree. The hidden flags belong to the
 * classic builder and do nothing.
 */
const tree = `
+builder
  --builder string | Name of the builder to use
buildx |  |  | Build images with BuildKit
  +builder
buildx bake | 0+ | [OPTIONS] [TARGET...] | Make the targets that a file describes
  +builder
  -f --file stringArray | File with the targets
  --load | Add the images to the engine
  --no-cache | Run each step again
  --print | Print the targets without building
  --pull | Look for newer images at the registry
  --push | Push the images to their registries
buildx build | 1 | [OPTIONS] PATH | URL | - | Follow a Dockerfile to make an image
  = docker build, docker builder build, docker image build, docker buildx b
  +builder
  --add-host list | Add a host and its address ("host:ip")
  --allow stringArray | Allow what builds may not do otherwise
  --annotation stringArray | Note for the manifest, as key=value
  --attest stringArray | Attestations of the image
  --build-arg list | Set a variable of the build
  --build-context stringArray | More folders to build from ("name=path")
  --cache-from strings | Where cached steps come from
  --cache-to stringArray | Where cached steps go
  --cgroup-parent string | Control group of the commands
  -f --file string | Dockerfile to follow (default "PATH/Dockerfile")
  --iidfile string | Write the ID of the image to a file
  --label list | Set metadata of the image
  --load | Add the image to the engine
  --metadata-file string | Write what is known of the result to a file
  --network string | Network of the commands (default "default")
  --no-cache | Run each step again
  --no-cache-filter stringArray | Run the steps of these stages again
  -o --output stringArray | Where the result goes ("type=local,dest=path")
  --platform stringArray | Platforms to build for
  --progress string | How progress is shown ("auto"|"plain"|"tty"|"quiet") (default "auto")
  --provenance string | Attestation of where the image comes from
  --pull | Look for newer images at the registry
  --push | Push the image to its registry
  -q --quiet | Print nothing but the ID of the image
  --sbom string | Attestation of what the image contains
  --secret stringArray | Secret for the commands ("id=name,src=path")
  --shm-size bytes | Size of /dev/shm
  --ssh stringArray | SSH agent for the commands
  -t --tag stringArray | Name of the image ("name:tag")
  --target string | Stage to build
  --ulimit ulimit | Limits of the commands
  --compress {hidden} | Compress the context
  -c --cpu-shares int {hidden} | Processor shares
  --cpu-period int {hidden} | Processor period
  --cpu-quota int {hidden} | Processor quota
  --cpuset-cpus string {hidden} | Processors
  --cpuset-mems string {hidden} | Memory nodes
  --disable-content-trust {hidden} | Skip the check of signatures
  --force-rm {hidden} | Remove containers always
  --isolation string {hidden} | Isolation of containers
  -m --memory bytes {hidden} | Most memory
  --memory-swap bytes {hidden} | Swap limit
  --rm {hidden} | Remove containers after a success
  --security-opt strings {hidden} | Setting for seccomp or AppArmor
  --squash {hidden} | Make one layer
buildx create | 0-1 | [OPTIONS] [CONTEXT|ENDPOINT] | Set up a builder
  --bootstrap | Start it at once
  --buildkitd-config string | File with its settings
  --buildkitd-flags string | Flags of its daemon
  --config string {hidden} | File with its settings
  --driver string | How it runs ("docker-container"|"kubernetes"|"remote")
  --driver-opt stringArray | Options of the driver
  --name string | Its name
  --node string | Name of its node
  --platform stringArray | Platforms that it builds for
  --use | Use it from now on
buildx du | 0 |  | Show how much the build cache takes
  +builder
  --verbose | Show more
buildx imagetools |  |  | Work on images in a registry
buildx imagetools inspect | 1 | [OPTIONS] NAME | Show an image of a registry
  +builder
  --format string | Format the output with a template
  --raw | Show its manifest as it is
buildx inspect | 0-1 | [NAME] | Show a builder
  +builder
  --bootstrap | Start it first
buildx ls | 0 |  | List builders
buildx prune | 0 |  | Remove the build cache
  +builder
  -a --all | Remove all of it
  --filter filter | Choose what goes
  -f --force | Don't ask
  --keep-storage bytes {hidden} | Bytes that stay
buildx rm | 0+ | [OPTIONS] [NAME...] | Remove builders
  +builder
  -f --force | Don't ask
buildx stop | 0-1 | [NAME] | Stop a builder
  +builder
buildx use | 1 | [OPTIONS] NAME | Choose the builder for later builds
  --default | Also for other contexts
  --global | For all contexts
buildx version | 0 |  | Show the version of buildx
`;

export const buildxCommand: Command = parseTree([tree]).commands[0]!;

/** The imitated version of buildx, which Docker's packages ship with version 28.2.2 of the CLI. */
export const version = { number: 'v0.24.0', commit: 'd0e5e86' };
