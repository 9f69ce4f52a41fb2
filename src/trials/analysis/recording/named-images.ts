import { messageOf } from '../../../api/errors';
import type { Message } from '../../../formats/message';
import { say } from '../../../formats/message';
import { isImageReference } from '../../../formats/reference';
import type { LoadedStack } from '../../../stack/compose/load';
import { folderOf } from '../../../stack/compose/paths';
import { hasUnknownPart } from '../../../stack/compose/unknown';
import { taggedImage } from '../../../stack/deploy/image';
import type { StackFiles } from '../../../stack/deploy/read';
import { readStack } from '../../../stack/deploy/read';
import { completeStack } from '../../complete/fitting/complete-stack';
import { shownRefusal } from '../../plan/credentials';

export interface ImageSource {
  readonly stack: string;
  /** Absolute paths. */
  readonly files: readonly string[];
  readonly env: StackFiles['env'];
}

export interface NamedImages {
  readonly images: readonly string[];
  /** The services and stacks that no registry can be asked about, with the reasons. */
  readonly unclear: ReadonlyMap<string, Message>;
}

/** Returns the images of stacks. An example value never fills a name, because it would ask for a stranger's image. */
export async function namedImages(
  sources: readonly ImageSource[],
  read: StackFiles['read'],
  readsDotEnv: boolean,
): Promise<NamedImages> {
  const images = new Set<string>();
  const unclear = new Map<string, Message>();

  for (const { stack, files, env } of sources) {
    try {
      const loaded = await load(files, { folder: folderOf(files[0] ?? ''), env, read }, readsDotEnv);
      for (const [service, { image }] of Object.entries(loaded.config.services)) {
        if (!image) continue;

        const label = `${stack}_${service}`;
        if (hasUnknownPart(image)) unclear.set(label, unsetReason(loaded, service));
        else if (isImageReference(image)) images.add(taggedImage(image));
        else unclear.set(label, say('the name of its image isn’t valid'));
      }
    } catch (error) {
      unclear.set(stack, say('the stack can’t be read: {0}', messageOf(error)));
    }
  }
  return { images: [...images].sort(), unclear };
}

async function load(files: readonly string[], from: StackFiles, readsDotEnv: boolean): Promise<LoadedStack> {
  const { env } = await completeStack(files, from, { fillsGaps: false, readsDotEnv });
  const loaded = await readStack(files, { ...from, env }, { keepUnset: true });

  const { config, refusal } = loaded;
  if (refusal !== undefined && Object.keys(config.services).length === 0) throw new Error(shownRefusal(refusal).trim());
  return loaded;
}

function unsetReason({ unset }: LoadedStack, service: string): Message {
  const names = unset.filter(({ path }) => path[1] === service && path[2] === 'image').map(({ name }) => name);
  return say('the name of its image needs a value for {0}', [...new Set(names)].join(', '));
}
