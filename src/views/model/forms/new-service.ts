import type { NetworkResource, Service } from '../../../api';
import { closestSpelling } from '../../../formats/spelling';
import { splitWords } from '../../../formats/words';
import { knownImageNames } from '../../../simulation/daemon/images/facts';
import { t } from '../l10n';

interface Suggestion {
  readonly image: string;
  readonly purpose: () => string;
}

const wellKnown: readonly Suggestion[] = [
  { image: 'nginx', purpose: () => t('web server') },
  { image: 'httpd', purpose: () => t('web server') },
  { image: 'traefik', purpose: () => t('proxy') },
  { image: 'redis', purpose: () => t('cache') },
  { image: 'postgres', purpose: () => t('database') },
  { image: 'mongo', purpose: () => t('database') },
  { image: 'wordpress', purpose: () => t('website') },
  { image: 'vfarcic/go-demo', purpose: () => t('web app that needs a database') },
  { image: 'alpine sleep infinity', purpose: () => t('container for debugging') },
];

/** A candidate for a new service: its name, its image, and the arguments after the image. The image may be empty. */
export interface NewService {
  readonly name: string;
  readonly image: string;
  readonly args: readonly string[];
  readonly purpose?: string;
}

/** Derives a service name from an image: `library/postgres:16` becomes `postgres`. A taken name gets a number. */
function nameFor(image: string, taken: ReadonlySet<string>): string {
  const base = (image.split('@')[0]!.split('/').at(-1) ?? '').replace(/:.*$/, '').replace(/[^a-zA-Z0-9_-]/g, '-');
  let name = base;
  for (let number = 2; taken.has(name); number++) name = `${base}-${number}`;
  return name;
}

/**
 * Returns the candidate services for typed text. Enter takes the first, so that has no image but the typed one.
 * `web nginx:1.27` is a name and an image, and further words are its arguments. One word is the image if we know it or
 * if it looks like `my/image:2`. Any other word is a name, for which the user still has to choose an image.
 */
export function newServices(text: string, services: readonly Service[]): NewService[] {
  let words: string[];
  try {
    words = splitWords(text);
  } catch {
    return []; // The text has an unclosed quote.
  }
  const [first, second, ...args] = words;
  if (first !== undefined && second !== undefined) return [{ name: first, image: second, args }];

  const taken = new Set(services.map(({ Spec }) => Spec.Name));
  const running = services.flatMap(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image?.replace(untagged, '') ?? []);
  if (first !== undefined && (imageSigns.test(first) || knownImageNames.includes(first) || running.includes(first)))
    return [{ name: nameFor(first, taken), image: first, args: [] }];

  const used = running.map((image) => ({ image, purpose: () => t('already used in this swarm') }));
  const all = [...(first === undefined ? [] : similarImages(first)), ...wellKnown, ...used];
  const offers = [...Map.groupBy(all, ({ image }) => image.split(' ')[0])].flatMap(([, same]) => same.slice(0, 1));
  const choices = offers.map(({ image: command, purpose }) => {
    const [image = '', ...rest] = command.split(' ');
    return { name: first ?? nameFor(image, taken), image, args: rest, purpose: purpose() };
  });

  return first === undefined ? choices : [{ name: first, image: '', args: [] }, ...choices];
}

const imageSigns = /[/:.@]/;
const untagged = /(?::latest)?(?:@.*)?$/;
const mostSimilarImages = 3;

/** Returns the known images that a word may mean: `grafana/grafana` for `grafana`, or `postgres` for `postgress`. */
function similarImages(word: string): Suggestion[] {
  const namesakes = knownImageNames.filter((image) => image.endsWith(`/${word}`));
  const respelt = word.length > 3 ? closestSpelling(word, knownImageNames, 1) : undefined;

  return [respelt ?? [], namesakes]
    .flat()
    .slice(0, mostSimilarImages)
    .map((image) => ({ image, purpose: () => t('image with a similar name') }));
}

/** Official images that start a shell or an interpreter, which ends when it has no input. */
const shellImages =
  /^(?:docker\.io\/)?(?:library\/)?(?:alpine|busybox|ubuntu|debian|centos|fedora|(?:alma|amazon|arch|oracle|rocky)linux|bash|python|node|ruby|perl|golang|rust|nicolaka\/netshoot)(?:[:@]|$)/;

/** If the image would exit at once, returns a variant that runs `sleep infinity`, followed by the original service. */
export function withSleep(service: NewService): NewService[] {
  if (service.args.length > 0 || !shellImages.test(service.image)) return [service];
  return [
    { ...service, args: ['sleep', 'infinity'], purpose: t('keeps running') },
    { ...service, purpose: t('exits at once unless you give it a command') },
  ];
}

/**
 * Returns the default network for a new service: the one with the most services, so that they can reach it. The newest
 * network wins a tie.
 */
export function commonNetwork(
  networks: readonly NetworkResource[],
  services: readonly Service[],
): NetworkResource | undefined {
  const members = new Map<string, number>();
  for (const { Spec } of services) {
    for (const { Target = '' } of Spec.TaskTemplate.Networks ?? Spec.Networks ?? []) {
      members.set(Target, (members.get(Target) ?? 0) + 1);
    }
  }
  const count = ({ Id, Name }: NetworkResource) => (members.get(Id) ?? 0) + (members.get(Name) ?? 0);
  return networks.toSorted((a, b) => count(b) - count(a) || (a.Created < b.Created ? 1 : -1))[0];
}
