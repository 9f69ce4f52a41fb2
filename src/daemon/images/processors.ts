import type { Architecture } from '../../api';
import { isArchitecture } from '../../api';

/** Docker Hub's accounts for the official images of one processor, with the processor's name in a manifest. */
const accounts = new Map([
  ...['amd64', 'mips64le', 'ppc64le', 'riscv64', 's390x'].map((name) => [name, name] as const),
  ...['arm32v5', 'arm32v6', 'arm32v7', 'armel', 'armhf'].map((name) => [name, 'arm'] as const),
  ['aarch64', 'arm64'],
  ['arm64v8', 'arm64'],
]);

/** The only processor of an image, where its account or its tag names one: `arm64v8/nginx`, `app:arm32v7-1.2`. */
export function processorOf(image: string): string | undefined {
  const account = /^(?:(?:index\.)?docker\.io\/)?(\w+)\//.exec(image)?.[1];
  const tagged = /:(?:[\w.-]*[._-])?(arm(?:32|64)v\d)(?![\w.-]*\/)/.exec(image)?.[1];
  return accounts.get(account ?? '') ?? accounts.get(tagged ?? '');
}

/** The simulated processors that run such an image; undefined when its name doesn't say. */
export function platformsOf(image: string): Architecture[] | undefined {
  const processor = processorOf(image);
  return processor === undefined ? undefined : [processor].filter(isArchitecture);
}
