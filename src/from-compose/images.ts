// A swarm builds nothing, so each built image needs a name in a registry.
import { say } from '../formats/message';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';
import type { ComposeProject } from './locate';

const registry = 'REGISTRY';
const exampleRegistry = 'registry.example.com';

export function convertBuilds(draft: Draft, project: ComposeProject): void {
  const { yaml } = draft;

  for (const name of draft.names()) {
    const build = yaml.get(['services', name, 'build']);
    if (!build) continue;

    nameImage(draft, name, project);

    // A stack file refuses "platform", but passes over the keys of "build".
    const path = ['services', name, 'platform'];
    const platform = yaml.get(path);
    if (!platform) continue;

    const settings = isMap(build) ? build : { context: build };
    yaml.set(path.with(-1, 'build'), { ...settings, platforms: settings.platforms ?? [platform] });
    yaml.remove(path);
    draft.routine.add(path, ['platform'], ['build', 'platforms']);
  }
}

/** Puts an image without a registry or an account into the user's registry, for all services that run it. */
function nameImage(draft: Draft, service: string, { fromFiles }: ComposeProject): void {
  const { yaml } = draft;
  const own = ['services', service, 'image'];
  const old = String(yaml.get(own) ?? `${draft.around.stack}-${service}`.toLowerCase());
  const resolved = draft.resolve(old);
  if (resolved.includes('/') || resolved.startsWith('$')) return;

  const image = `\${${registry}}/${old}`;
  for (const path of [own, ...draft.pathsOf('image').filter((other) => yaml.get(other) === old)]) {
    yaml.set(path, image);
    draft.routine.add(path, ['image']);
  }

  // An exported example would win over the value in `.env`.
  if (fromFiles[registry]) return;

  draft.env[registry] ??= exampleRegistry;
  draft.exported[registry] = draft.env[registry];
  draft.addStep(
    say('Name a registry that all nodes can reach.'),
    `export ${registry}="\${${registry}:-${exampleRegistry}}"`,
  );
}
