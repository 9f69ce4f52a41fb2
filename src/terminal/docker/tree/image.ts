/** The aliases and flags shared by `docker image build` and `docker builder build`. */
const buildOptions = `  = docker image build, docker build, docker builder build
  --add-host list | Entry for /etc/hosts, as name:address
  --build-arg list | Value for an ARG, as NAME=value
  --cache-from strings | Image whose layers may be reused
  --cgroup-parent string | Control group to run below
  --compress | Pack the folder before it is sent
  --cpu-period int | Microseconds that --cpu-quota refers to
  --cpu-quota int | Microseconds of CPU time in each period
  -c --cpu-shares int | Weight when containers compete for cores
  --cpuset-cpus string | Pin it to these cores, as 0-2 or 1,3
  --cpuset-mems string | Pin it to these NUMA nodes, as 0-2 or 1,3
  --disable-content-trust | Work without signatures (default true)
  -f --file string | Dockerfile to follow (Default is "PATH/Dockerfile")
  --force-rm | Delete the steps' containers after a failure, too
  --iidfile string | File that gets the new ID
  --isolation string | Windows: process or hyperv
  --label list | Label to set, as key=value
  -m --memory bytes | Most memory; beyond it a process is killed
  --memory-swap bytes | Most memory and swap together; -1 has no limit
  --network string | Network of the RUN steps (default "default")
  --no-cache | Run each step again
  --platform string | System and processor, as linux/arm64
  --pull | Look for a newer base image
  -q --quiet | Print only the resulting ID
  --rm | Delete the steps' containers at the end (default true)
  --security-opt strings | Setting for seccomp, AppArmor or SELinux
  --shm-size bytes | Room for shared memory
  --squash {experimental} | Merge the new layers
  -t --tag list | The image, as name:tag
  --target string | End with this stage
  --ulimit ulimit | Limit of the process, as name=soft[:hard] (default [])
`;

/** The definitions of the image and registry commands. */
export const imageTree = `
image |  |  | Work with this engine's images
image build | 1 | [OPTIONS] PATH | URL | - | Follow a Dockerfile to make an image
${buildOptions}image history | 1 | [OPTIONS] IMAGE | Show the steps that made an image
  = docker image history, docker history
  --format string | FORMAT
  -H --human | Round sizes, and give ages instead of times (default true)
  --no-trunc | Keep long values whole
  --platform string {1.48} | System and processor, as linux/arm64
  -q --quiet | Print IDs alone
image import | 1+ | [OPTIONS] file|URL|- [REPOSITORY[:TAG]] | Turn a tar file of a file system into an image
  = docker image import, docker import
  -c --change list | Dockerfile line for the new image, as CMD or ENV
  -m --message string | Comment for the image's history
  --platform string | System and processor, as linux/arm64
image inspect | 1+ | [OPTIONS] IMAGE [IMAGE...] | Print the full record of images
  -f --format string | FORMAT INSPECT
  --platform string {1.49} | System and processor, as linux/arm64
image load | 0 | [OPTIONS] | Add the images that "docker save" packed
  = docker image load, docker load
  -i --input string | File to read; else the standard input
  --platform string {1.48} | System and processor, as linux/arm64
  -q --quiet | Show no progress
image ls | 0-1 | [OPTIONS] [REPOSITORY[:TAG]] | Show the images that this engine has
  = docker image ls, docker image list, docker images
  -a --all | Also the layers between build steps
  --digests | Add a column with the digest
  -f --filter filter | Only those that match, as key=value
  --format string | FORMAT
  --no-trunc | Keep long values whole
  -q --quiet | Print IDs alone
  --tree {1.47} | Put each image's platforms below it
image prune | 0 | [OPTIONS] | Delete images that have no name and no container
  -a --all | Also named images that have no container
  --filter filter | Only those that match, as key=value
  -f --force | Skip the question
image pull | 1 | [OPTIONS] NAME[:TAG|@DIGEST] | Copy an image from its registry to this engine
  = docker image pull, docker pull
  -a --all-tags | Every tag of the name
  --disable-content-trust | Work without signatures (default true)
  --platform string | System and processor, as linux/arm64
  -q --quiet | Show no progress
image push | 1 | [OPTIONS] NAME[:TAG] | Copy an image from this engine to its registry
  = docker image push, docker push
  -a --all-tags | Every tag of the name
  --disable-content-trust | Work without signatures (default true)
  --platform string {1.46} | System and processor, as linux/arm64
  -q --quiet | Show no progress
image rm | 1+ | [OPTIONS] IMAGE [IMAGE...] | Delete images, or one of their names
  = docker image rm, docker image remove, docker rmi
  -f --force | Also with several names or an ended container
  --no-prune | Keep the nameless images below it
  --platform strings {1.50} | System and processor, as linux/arm64
image save | 1+ | [OPTIONS] IMAGE [IMAGE...] | Pack images with tar, for "docker load"
  = docker image save, docker save
  -o --output string | File to write; else the standard output
  --platform string {1.48} | System and processor, as linux/arm64
image tag | 2 verbatim | SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG] | Give an image a further name
  = docker image tag, docker tag
builder |  |  | Work with the builder and its cache
builder build | 1 | [OPTIONS] PATH | URL | - | Follow a Dockerfile to make an image
${buildOptions}builder prune | 0 |  | Free the space of cached steps
  -a --all | Also the steps that images still share
  --filter filter | Only those that match, as key=value
  -f --force | Skip the question
  --keep-storage bytes | Leave so much of the cache
manifest |  | COMMAND | Work with images for several platforms
manifest annotate | 2 | [OPTIONS] MANIFEST_LIST MANIFEST | Set the platform of a list's entry
  --arch string | Processor of the entry, as arm64
  --os string | System of the entry, as linux
  --os-features strings | Abilities that the system must have
  --os-version string | Release that the system must have
  --variant string | Generation of the processor, as v8
manifest create | 2+ | MANIFEST_LIST MANIFEST [MANIFEST...] | Join images into a list on this machine
  -a --amend | Extend a list of this name
  --insecure | Accept plain HTTP or an unknown certificate
manifest inspect | 1-2 | [OPTIONS] [MANIFEST_LIST] MANIFEST | Print the manifest that a name stands for
  --insecure | Accept plain HTTP or an unknown certificate
  -v --verbose | Add each entry's platform and layers
manifest push | 1 | [OPTIONS] MANIFEST_LIST | Send a list to its registry
  --insecure | Accept plain HTTP or an unknown certificate
  -p --purge | Forget the list here afterwards
manifest rm | 1+ | MANIFEST_LIST [MANIFEST_LIST...] | Forget lists that this machine keeps
trust |  |  | Work with signatures of images
trust key |  |  | Work with signing keys
trust key generate | 1 | NAME | Make a new pair of keys
  --dir string | Folder for the public key; else the current one
trust key load | 1 | [OPTIONS] KEYFILE | Take a private key from a file
  --name string | Its name (default "signer")
trust signer |  |  | Choose who may sign
trust signer add | 2+ | OPTIONS NAME REPOSITORY [REPOSITORY...]\u0020 | Let a person sign in repositories
  --key list | File with the person's public key
trust signer remove | 2+ | [OPTIONS] NAME REPOSITORY [REPOSITORY...] | Withdraw the right to sign
  -f --force | Skip the question, also for the last signer
trust inspect | 1+ | IMAGE[:TAG] [IMAGE[:TAG]...] | Print who has signed an image
  --pretty | Print text instead of JSON
trust revoke | 1 | [OPTIONS] IMAGE[:TAG] | Withdraw an image's signatures
  -y --yes | Skip the questions
trust sign | 1 | IMAGE:TAG | Put your signature on a tag
  --local | Take the image of this engine
login | 0-1 | [OPTIONS] [SERVER] | Store your login for a registry
  -p --password string | Your password or access token
  --password-stdin | Read it from the input, to keep it out of the history
  -u --username string | Your account at the registry
logout | 0-1 | [SERVER] | Forget your login for a registry
search | 1 | [OPTIONS] TERM | Look for a word in the Hub's repositories
  -f --filter filter | Only those that match, as key=value
  --format string | Go template for each row
  --limit int | Most rows
  --no-trunc | Keep long values whole
`;
