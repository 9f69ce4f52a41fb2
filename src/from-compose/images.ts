// A swarm builds nothing, so each built image needs a name in a registry.
import { say } from '../formats/message';
import { isAbsolute } from '../stack/compose/paths';
import { readPairs } from '../stack/proxies/pairs';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';
import type { ComposeProject } from './locate';
import { shellWord } from './shell';

const registry = 'REGISTRY';
const exampleRegistry = 'registry.example.com';

export function convertBuilds(draft: Draft, project: ComposeProject): void {
  const { yaml } = draft;

  for (const name of draft.names()) {
    const build = yaml.get(['services', name, 'build']);
    if (!build) continue;

    const image = nameImage(draft, name, project);
    draft.losses.add(['services', name], say('A swarm ignores "build", so a step builds the image.'));
    const command = buildCommand(draft, isMap(build) ? build : { context: build }, image);
    if (command) draft.addScript(say('Build and push the images, unless their registry has them.'), command);
    else draft.addStep(say('Build the image of "{0}", and push it as {1}.', name, image));
  }
}

/** Puts an image without a registry or an account into the user's registry, for all services that run it. */
function nameImage(draft: Draft, service: string, { fromFiles }: ComposeProject): string {
  const { yaml } = draft;
  const own = ['services', service, 'image'];
  const old = String(yaml.get(own) ?? `${draft.around.stack}-${service}`.toLowerCase());
  const resolved = draft.resolve(old);
  if (resolved.includes('/') || resolved.startsWith('$')) return old;

  const image = `\${${registry}}/${old}`;
  for (const path of [own, ...draft.pathsOf('image').filter((other) => yaml.get(other) === old)]) {
    yaml.set(path, image);
    draft.changes.add(path, say('The image comes from your registry, because a swarm builds none.'));
  }

  // An exported example would win over the value in `.env`.
  if (fromFiles[registry]) return image;

  draft.env[registry] ??= exampleRegistry;
  draft.addStep(
    say('Name a registry that all nodes can reach.'),
    `export ${registry}="\${${registry}:-${exampleRegistry}}"`,
  );
  return image;
}

/** Returns undefined for a build with other settings. */
function buildCommand(
  draft: Draft,
  { context = '.', dockerfile, target, args, ...others }: YamlMap,
  image: string,
): string | undefined {
  if (Object.keys(others).length > 0) return undefined;

  const isWhole = isAbsolute(String(dockerfile)) || String(context).includes('://');
  const options = [
    ...(dockerfile ? ['--file', isWhole ? dockerfile : `${context}/${dockerfile}`] : []),
    ...(target ? ['--target', target] : []),
    ...readPairs(args, []).flatMap(({ key, value }) => ['--build-arg', value ? `${key}=${value}` : key]),
  ];

  const toWord = (text: YamlValue) => shellWord(String(text)) ?? `"$${draft.defineText('BUILD_OPTION', String(text))}"`;
  return `docker build ${['--tag', image, ...options, context].map(toWord).join(' ')} && docker push ${toWord(image)}`;
}
