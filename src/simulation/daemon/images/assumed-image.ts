// The images that are assumed for names outside the catalogue.
import type { ImageDefinition } from './definition';

/** The defaults for fields that an image's description omits. */
export const defaultImage: ImageDefinition = {
  name: '',
  base: 'alpine',
  size: 20_000_000,
  created: '2025-06-01T12:00:00Z',
  env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
  behaviour: { onTerm: 0 },
};

/** Returns the Ubuntu release in a tag, as a tag of `ubuntu`: `22.04` for `12.4-base-ubuntu22.04`. */
export function ubuntuIn(tag: string): string | undefined {
  const [found, name, number] = /\b(?:(bionic|focal|jammy|noble)\b|ubuntu-?(\d\d\.\d\d)?)/.exec(tag) ?? [];
  return found && (name ?? number ?? 'latest');
}

export const namesDebian = (tag: string): boolean =>
  /\b(?:debian|(?:jessie|stretch|buster|bullseye|bookworm|trixie)\b)/.test(tag) || ubuntuIn(tag) !== undefined;

const distrolessFiles = {
  '/etc/passwd':
    'root:x:0:0:root:/root:/sbin/nologin\nnobody:x:65534:65534:nobody:/nonexistent:/sbin/nologin\nnonroot:x:65532:65532:nonroot:/home/nonroot:/sbin/nologin\n',
  '/etc/group': 'root:x:0:\nnobody:x:65534:\ntty:x:5:\nstaff:x:50:\nnonroot:x:65532:\n',
  ...Object.fromEntries(
    ['/bin/', '/home/nonroot/', '/root/', '/run/', '/tmp/', '/usr/bin/', '/var/'].map((path) => [path, '']),
  ),
};

const runtimes: Readonly<Record<string, readonly string[]>> = {
  java: ['/usr/bin/java', '-jar'],
  nodejs: ['/nodejs/bin/node'],
};

export const isDistroless = (repository = ''): boolean => repository.startsWith('gcr.io/distroless/');

/**
 * Describes Google's distroless images, which have no shell or tools. Their `debug` tags and some Python releases do
 * have a shell.
 */
function distroless(repository: string, tag: string): Partial<ImageDefinition> | undefined {
  const [, kind] =
    /^gcr\.io\/distroless\/(base|base-nossl|cc|java|java-base|nodejs|static)\d*(?:-debian\d+)?$/.exec(repository) ?? [];
  if (kind === undefined || tag.includes('debug')) return undefined;
  return {
    base: 'scratch',
    files: distrolessFiles,
    facts: { '/home/nonroot': { uid: 65_532, gid: 65_532 } },
    ...(runtimes[kind] && { entrypoint: runtimes[kind] }),
    ...(tag.includes('nonroot') && { user: '65532', workingDir: '/home/nonroot' }),
  };
}

/** Returns the image for an unknown name: a server that starts, stays up and answers where its stack expects it. */
export function assumedImage(repository: string, tag = ''): ImageDefinition {
  const short = repository.slice(repository.lastIndexOf('/') + 1);
  return {
    ...defaultImage,
    name: repository,
    size: 42_000_000,
    behaviour: { onTerm: 0, termDelay: 20_000, readyAfter: 1_000_000, anyPort: true },
    ...(distroless(repository, tag) ?? {
      // Red Hat's Java images run whatever a build puts in /deployments.
      ...(/\bubi\d+\/openjdk-/.test(repository) && { files: { '/deployments/': '' } }),
      command: [`/usr/local/bin/${short}`],
      anyTool: true,
      unknown: true,
    }),
  };
}
