/** A processor architecture, named as in images (Go's ports). */
export type Architecture = 'amd64' | 'arm64' | 'arm';

const architectures: Readonly<Record<Architecture, { readonly kernel: string; readonly variant?: string }>> = {
  amd64: { kernel: 'x86_64' },
  arm64: { kernel: 'aarch64', variant: 'v8' },
  arm: { kernel: 'armv7l', variant: 'v7' },
};

export const allArchitectures = Object.keys(architectures) as readonly Architecture[];

export function isArchitecture(value: unknown): value is Architecture {
  return allArchitectures.includes(value as Architecture);
}

/** Returns the architecture's name as `uname -m` and `docker node inspect` print it. */
export function kernelName(architecture: Architecture): string {
  return architectures[architecture].kernel;
}

/** Parses an image's or the kernel's name for an architecture. Returns undefined if it isn't simulated. */
export function architectureOf(name: string): Architecture | undefined {
  return allArchitectures.find((architecture) => architecture === name || kernelName(architecture) === name);
}

/** Returns the `platform` object of a manifest list. */
export function manifestPlatform(architecture: Architecture) {
  const { variant } = architectures[architecture];
  return { architecture, os: 'linux', ...(variant ? { variant } : {}) };
}

/** Formats a platform such as `linux/arm64/v8`. */
export function platformText(architecture: Architecture): string {
  const { variant } = architectures[architecture];
  return ['linux', architecture, ...(variant ? [variant] : [])].join('/');
}
