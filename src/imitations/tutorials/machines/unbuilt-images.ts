import type { ImageSummary } from '../../../api';
import { descriptionLabel } from '../../../api';
import type { EngineClient } from '../../../client/engine-client';
import { hasServiceSpec, routeOf } from '../../../client/user-files/user-files';
import { officialImages } from '../../../formats/image-names';
import { loginImage } from '../../../simulation/daemon/images/own-registry';
import type { Expected } from './expected';

const repositoryOf = (image: string): string => image.replace(/[:@].*/, '');

/** Whether no registry has an image of this name. */
const isPrivate = (image: string): boolean => !image.includes('/') && !officialImages.has(repositoryOf(image));

/** The names, without tags, of the images that a page builds. */
export const builtIn = (page: string): readonly string[] =>
  [...page.matchAll(/\bdocker (?:image |buildx )?build .{0,200}?(?:-t|--tag)[ =]+([\w.-]+)(?![\w./-])/g)].map(
    ([, name]) => name!,
  );

/** The same for the images that it pulls by a name without an account. */
export const pulledIn = (script: string): readonly string[] =>
  script.match(/(?<=\bdocker (?:image )?pull (?:-q )?)[a-z][\w.-]*(?![\w./$-]|:\d+\/|.*\|\|)/g) ?? [];

/** Whether a script starts a registry. Then no earlier one has its images. */
export const startsRegistry = (script: string): boolean =>
  /\bdocker (?:service create|run) .* registry(?::[\w.]+)?(?=\s*(?:$|[>|;&]))|\bimage: *["']?registry(?::[\w.]+)?(?![\w./:-])/m.test(
    script,
  );

/** The image that a request pulls, or that it asks the registry about, as the docker command does before it makes a service. */
function wantedImage(path: string): string | undefined {
  const route = routeOf(path);
  if (route !== '/images/create') return /^\/distribution\/(.+)\/json$/.exec(route)?.[1];
  const query = new URLSearchParams(path.replace(/^[^?]*/, ''));
  const name = query.get('fromImage')?.replace(/^docker\.io\/(?:library\/)?/, '');
  // A pull of a digest, or of all tags, names no image that a script could have built.
  const tag = query.get('tag') ?? '';
  return name && /^[\w.-]+$/.test(tag) ? `${name}:${tag}` : undefined;
}

/** Whether a name of a machine's image comes from no registry. A digest alone doesn't show that, as containerd gives each name one. */
export const isOnlyHere = async (
  { images }: EngineClient,
  name: string,
  { RepoDigests }: ImageSummary,
): Promise<boolean> =>
  !RepoDigests?.some((digest) => name.startsWith(digest.replace(/@.*/, ':'))) ||
  !(await images.distribution(name).catch(() => undefined));

/**
 * Lets the pulls of an image fail where a script has built its own images, but none of this name, where a page builds it later, or a stack has its sources. Other scripts count on
 * images that their machines have already, so the simulation assumes those, and says so.
 */
export function unbuiltImages(
  { swarm: { images: described = '' }, builds = [], withSources = [], hasRegistry }: Expected,
  say: (text: string) => void,
) {
  const faults = new Map<string, string>();
  const assumed = new Set<string>();
  /** The fault that lasts for one question to the registry. */
  let passing: string | undefined;
  return async (client: EngineClient, path: string, body: unknown): Promise<void> => {
    const { images, lab } = client;
    const route = routeOf(path);
    const passed = passing;
    passing = undefined;
    if (passed !== undefined) await lab.removeFault(passed);
    // A service may describe its image itself.
    const spec = faults.size > 0 && hasServiceSpec(route) ? JSON.stringify(body) : '';
    for (const [image, id] of spec.includes(descriptionLabel) ? faults : [])
      if (spec.includes(`"${image}`) && faults.delete(image)) await lab.removeFault(id);
    const server = route === '/auth' && (body as { readonly serveraddress?: string } | undefined)?.serveraddress;
    const image = server ? loginImage(server) : wantedImage(path);
    const [, place, port] = /^((?:[\w-]+|127\.0\.0\.1):(\d+))\//.exec(image ?? '') ?? [];
    if (image && place && hasRegistry && !faults.has(image) && !described.includes(place)) {
      // The script's registry comes first, as soon as it answers.
      const message = `Get "http://${place}/v2/": dial tcp 127.0.0.1:${port}: connect: connection refused`;
      faults.set(image, (await lab.addFault({ kind: 'failing pull', image, message })).id);
    }
    if (!image || !isPrivate(image) || faults.has(image) || described.includes(repositoryOf(image))) return;
    const own: string[] = [];
    for (const one of await images.list())
      for (const name of one.RepoTags?.filter(isPrivate) ?? []) if (await isOnlyHere(client, name, one)) own.push(name);
    if (own.some((name) => repositoryOf(name) === repositoryOf(image))) return;
    const isLater = builds.includes(repositoryOf(image));
    // `docker create network` has its words in the wrong order.
    const isSlip = /^(?:config|network|secret|volume):latest$/.test(image);
    const isOfStack = withSources.includes(repositoryOf(image));
    const message = `pull access denied for ${repositoryOf(image)}, repository does not exist or may require 'docker login'`;
    if (own.length === 0 && !isLater && !isSlip && !isOfStack) {
      if (!(await images.distribution(image).catch(() => undefined))) return;
      // The nodes have the image, but no registry gives its digest.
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
