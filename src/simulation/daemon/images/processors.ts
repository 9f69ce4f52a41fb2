import type { Architecture } from '../../../api';
import { isArchitecture } from '../../../api';

/** Docker Hub's accounts for single-architecture official images, with the architecture's name in a manifest. */
const accounts = new Map([
  ...['amd64', 'mips64le', 'ppc64le', 'riscv64', 's390x'].map((name) => [name, name] as const),
  ...['arm32v5', 'arm32v6', 'arm32v7', 'armel', 'armhf'].map((name) => [name, 'arm'] as const),
  ['aarch64', 'arm64'],
  ['arm64v8', 'arm64'],
]);

/** Returns an image's only architecture if its account or tag names one, as in `arm64v8/nginx` or `app:arm32v7-1.2`. */
export function architectureInName(image: string): string | undefined {
  const account = /^(?:(?:index\.)?docker\.io\/)?(\w+)\//.exec(image)?.[1];
  const tagged = /:(?:[\w.-]*[._-])?(arm(?:32|64)v\d)(?![\w.-]*\/)/.exec(image)?.[1];
  return accounts.get(account ?? '') ?? accounts.get(tagged ?? '');
}

/** Returns the simulated architectures that can run an image, or undefined if its name doesn't restrict them. */
export function platformsOf(image: string): Architecture[] | undefined {
  const processor = architectureInName(image);
  return processor === undefined ? undefined : [processor].filter(isArchitecture);
}
