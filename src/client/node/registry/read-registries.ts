import { messageOf } from '../../../api/errors';
import { fullName, parseReference } from '../../../formats/reference';
import type { ImageRecord, RegistryQuestion, RegistryReadings } from '../../registry/records';
import { readImage } from './read-image';
import { RemoteRegistry } from './registry';
import type { RequestOptions } from './requests';
import { Requests } from './requests';

export interface ReadingOptions extends RequestOptions {
  /** Is told whenever an image has been read, or has failed. */
  readonly onProgress?: (done: number, total: number, image: string) => void;
}

const imagesAtOnce = 4;

/** Reads images from their registries. After a cancellation, it returns at once with those that it has read. */
export async function readRegistries(question: RegistryQuestion, options: ReadingOptions): Promise<RegistryReadings> {
  const { env, signal, onProgress } = options;
  const requests = new Requests(options);
  const registries = new Map<string, RemoteRegistry>();
  const records = new Map<string, ImageRecord>();
  const failures = new Map<string, string>();

  const registryOf = (image: string) => {
    const [name = ''] = fullName(parseReference(image).repository).split('/');
    const registry = registries.get(name) ?? new RemoteRegistry(name, requests, env);
    registries.set(name, registry);
    return registry;
  };

  const queue = question.images.values();
  const work = async () => {
    for (const image of queue) {
      try {
        records.set(image, await readImage(registryOf(image), image, question));
      } catch (error) {
        if (!signal.aborted) failures.set(image, messageOf(error));
      }
      if (signal.aborted) return;
      onProgress?.(records.size + failures.size, question.images.length, image);
    }
  };

  // A credential helper may wait for the user, and doesn't notice the signal.
  const cancelled = new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
  await Promise.race([cancelled, Promise.all(Array.from({ length: imagesAtOnce }, work))]);

  const limits = [...registries.values()].flatMap(({ name, remaining }) =>
    remaining === undefined ? [] : { registry: name, remaining },
  );
  return { records, failures, limits };
}
