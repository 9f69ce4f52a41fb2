import type { Architecture } from '../../../api';
import { allArchitectures } from '../../../api';
import { DaemonError } from '../../../api/errors';
import type { Daemon, ImageDefinition, LocalImage } from '../../daemon';
import { isFromRegistry } from '../../daemon/images/layers';

const word = /^[A-Za-z0-9_-]+$/;
export const operatingSystems: ReadonlySet<string> = new Set(
  'aix android darwin dragonfly freebsd hurd illumos ios js linux nacl netbsd openbsd plan9 solaris windows zos'.split(
    ' ',
  ),
);
export const architectures: ReadonlySet<string> = new Set(
  '386 amd64 amd64p32 arm armbe arm64 arm64be ppc64 ppc64le loong64 mips mipsle mips64 mips64le mips64p32 mips64p32le ppc riscv riscv64 s390 s390x sparc sparc64 wasm'.split(
    ' ',
  ),
);
/** Aliases of architectures, some of which imply a variant. */
export const architectureAliases: Readonly<Record<string, readonly [architecture: string, variant?: string]>> = {
  x86_64: ['amd64'],
  'x86-64': ['amd64'],
  i386: ['386'],
  aarch64: ['arm64', 'v8'],
  armhf: ['arm', 'v7'],
  armel: ['arm', 'v6'],
};

/**
 * Takes a platform other than the machine's, and returns its architecture if the image was built for it. The machine
 * then emulates that architecture.
 */
export function variantFor(
  platform: string,
  { images }: Daemon,
  { definition }: { readonly definition: ImageDefinition },
): Architecture | undefined {
  // While the registry is down, no other variant is available.
  if (images.registry.down !== undefined) return undefined;
  const [os, wanted] = platform.split('/');
  return os === 'linux'
    ? (definition.platforms ?? allArchitectures).find((architecture) => architecture === wanted)
    : undefined;
}

/** Like `variantFor`, but only if the variant is on this node: it was pulled, or the image isn't from a registry. */
export function localVariant(platform: string, daemon: Daemon, image: LocalImage): Architecture | undefined {
  const variant = variantFor(platform, daemon, image);
  return variant && (image.variants?.includes(variant) || !isFromRegistry(image)) ? variant : undefined;
}

/**
 * Parses `linux/arm64/v8` and its short forms as containerd does. Returns undefined for the machine's own platform, and
 * throws 400 for an invalid one.
 */
export function readPlatform(text: string, own: Architecture, old: boolean): string | undefined {
  if (text === '') return undefined;
  const refuse = (why: string) => new DaemonError('invalid', `${JSON.stringify(text)}${why}: invalid argument`);
  const parts = text.split('/');
  parts.forEach((part, index) => {
    if (word.test(part)) return;
    const [what, rule] =
      index === 0 && !old
        ? [
            'OS component',
            'OSAndVersion specifier component must match "^([A-Za-z0-9_-]+)(?:\\\\(([A-Za-z0-9_.-]*)\\\\))?$"',
          ]
        : ['component', 'platform specifier component must match "^[A-Za-z0-9_-]+$"'];
    throw new DaemonError(
      'invalid',
      `${JSON.stringify(part)} is an invalid ${what} of ${JSON.stringify(text)}: ${rule}: invalid argument`,
    );
  });
  if (parts.length > 3) throw refuse(': cannot parse platform specifier');
  const [first = '', second, variant] = parts.map((part) => part.toLowerCase());
  const architecture = (name: string) => architectureAliases[name]?.[0] ?? name;
  if (second === undefined && !operatingSystems.has(first) && !architectures.has(architecture(first)))
    throw refuse(': unknown operating system or architecture');
  const [os, machine] =
    second !== undefined
      ? [first, architecture(second)]
      : operatingSystems.has(first)
        ? [first, own]
        : ['linux', architecture(first)];
  if (os === 'linux' && machine === own) return undefined;
  return [os, machine, ...(variant ? [variant] : [])].join('/');
}
