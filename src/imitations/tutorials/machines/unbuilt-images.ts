import type { ImageSummary } from '../../../api';
import { descriptionLabel } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { bareRoutePath, hasServiceSpec } from '../../../client/user-files/user-files';
import { officialImages } from '../../../formats/image-names';
import { loginImage } from '../../../simulation/daemon/images/own-registry';
import type { Expected } from './expected';

const repositoryOf = (image: string): string => image.replace(/[:@].*/, '');

/** Returns true if no registry has an image with this name. */
const isPrivate = (image: string): boolean => !image.includes('/') && !officialImages.has(repositoryOf(image));

/** Returns the names, without tags, of the images that a tutorial builds. */
export const imagesBuiltIn = (page: string): readonly string[] =>
  [...page.matchAll(/\bdocker (?:image |buildx )?build .{0,200}?(?:-t|--tag)[ =]+([\w.-]+)(?![\w./-])/g)].map(
    ([, name]) => name!,
  );

/** Returns the names, without tags, of the images that a script pulls without an account prefix. */
export const imagesPulledIn = (script: string): readonly string[] =>
  script.match(/(?<=\bdocker (?:image )?pull (?:-q )?)[a-z][\w.-]*(?![\w./$-]|:\d+\/|.*\|\|)/g) ?? [];

/** Returns true if a script starts its own registry. Its images can't exist at that address beforehand. */
export const startsRegistry = (script: string): boolean =>
  /\bdocker (?:service create|run) .* registry(?::[\w.]+)?(?=\s*(?:$|[>|;&]))|\bimage: *["']?registry(?::[\w.]+)?(?![\w./:-])/m.test(
    script,
  );

/**
 * Returns the image that an API request pulls or looks up in the registry, as the docker command does before it creates
 * a service.
 */
function wantedImage(path: string): string | undefined {
  const route = bareRoutePath(path);
  if (route !== '/images/create') return /^\/distribution\/(.+)\/json$/.exec(route)?.[1];
  const query = new URLSearchParams(path.replace(/^[^?]*/, ''));
  const name = query.get('fromImage')?.replace(/^docker\.io\/(?:library\/)?/, '');
  // A pull by digest, or of all tags, can't refer to an image that the script built.
  const tag = query.get('tag') ?? '';
  return name && /^[\w.-]+$/.test(tag) ? `${name}:${tag}` : undefined;
}

/**
 * Returns true if a local image isn't in any registry under this name. A digest doesn't prove that an image was pushed,
 * because containerd gives every image name a digest.
 */
export const isLocalOnlyImage = async (
  { images }: EngineClient,
  name: string,
  { RepoDigests }: ImageSummary,
): Promise<boolean> =>
  !RepoDigests?.some((digest) => name.startsWith(digest.replace(/@.*/, ':'))) ||
  !(await images.distribution(name).catch(() => undefined));

/**
 * Decides which of a script's images can't be pulled. A pull fails if the script has built other images but not this
 * one, if the tutorial builds it later, or if a stack file has `build` for it. Otherwise the simulation assumes that
 * the machines already have the image, and prints a note.
 */
export function unbuiltImages(
  { swarm: { images: described = '' }, builds = [], withSources = [], hasRegistry }: Expected,
  say: (text: string) => void,
) {
  const faults = new Map<string, string>();
  const assumed = new Set<string>();
  /** The ID of a pull fault that lasts for only one registry lookup. */
  let passing: string | undefined;
  return async (client: EngineClient, path: string, body: unknown): Promise<void> => {
    const { images, lab } = client;
    const route = bareRoutePath(path);
    const passed = passing;
    passing = undefined;
    if (passed !== undefined) await lab.removeFault(passed);
    // Allow the pull again if a service describes its image in a label.
    const spec = faults.size > 0 && hasServiceSpec(route) ? JSON.stringify(body) : '';
    for (const [image, id] of spec.includes(descriptionLabel) ? faults : [])
      if (spec.includes(`"${image}`) && faults.delete(image)) await lab.removeFault(id);
    const server = route === '/auth' && (body as { readonly serveraddress?: string } | undefined)?.serveraddress;
    const image = server ? loginImage(server) : wantedImage(path);
    const [, place, port] = /^((?:[\w-]+|127\.0\.0\.1):(\d+))\//.exec(image ?? '') ?? [];
    if (image && place && hasRegistry && !faults.has(image) && !described.includes(place)) {
      // Refuse pulls from the script's own registry. Once that registry runs, it takes precedence over this fault.
      const message = `Get "http://${place}/v2/": dial tcp 127.0.0.1:${port}: connect: connection refused`;
      faults.set(image, (await lab.addFault({ kind: 'failing pull', image, message })).id);
    }
    if (!image || !isPrivate(image) || faults.has(image) || described.includes(repositoryOf(image))) return;
    const own: string[] = [];
    for (const one of await images.list())
      for (const name of one.RepoTags?.filter(isPrivate) ?? [])
        if (await isLocalOnlyImage(client, name, one)) own.push(name);
    if (own.some((name) => repositoryOf(name) === repositoryOf(image))) return;
    const isLater = builds.includes(repositoryOf(image));
    // A typo such as `docker create network` asks for an image named `network`.
    const isSlip = /^(?:config|network|secret|volume):latest$/.test(image);
    const isOfStack = withSources.includes(repositoryOf(image));
    const message = `pull access denied for ${repositoryOf(image)}, repository does not exist or may require 'docker login'`;
    if (own.length === 0 && !isLater && !isSlip && !isOfStack) {
      if (!(await images.distribution(image).catch(() => undefined))) return;
      // Fail this one lookup: the nodes are assumed to have the image, but no registry knows its digest.
      if (route.startsWith('/distribution/'))
        passing = (await lab.addFault({ kind: 'failing pull', image, message })).id;
      if (assumed.has(image)) return;
      assumed.add(image);
      say(`# No registry has ${image}. A real node needs its own copy; the simulation assumes that each has one\n`);
      return;
    }
    faults.set(image, (await lab.addFault({ kind: 'failing pull', image, message })).id);
    if (isOfStack)
      say(`# No registry has ${image}, and docker stack deploy builds nothing: run docker compose build first\n`);
    else if (!isLater && !isSlip)
      say(`# No registry has ${image}, and this machine's own images are called ${own.slice(0, 5).join(', ')}\n`);
  };
}
