import type { Architecture } from '../../../api';
import { fullName, pathInRegistry } from '../../../formats/reference';
import { humanSize } from '../../../formats/units';
import { DaemonError, familiarName, parseReference, withTag } from '../../daemon';
import { second } from '../../runtime';
import type { EngineResponse } from '../http';
import type { ContainerContext } from './containers-context';
import { importImage } from './images-make';
import { readPlatform, variantFor } from './platform';
import { Progress } from './progress';

const interval = second / 4;

/** The error for buildx's docker-container driver, which runs BuildKit in a container. */
const builderAdvice =
  "a builder in a container isn't simulated. Use the engine's own builder: docker buildx use default";

/** `POST /images/create?fromImage=…`: pulls an image, and streams the progress as JSON lines in virtual time. */
export function pull(context: ContainerContext): EngineResponse | Promise<EngineResponse> {
  const { engine, query } = context;
  const { daemon } = engine;
  const source = query.get('fromImage') ?? '';
  if (source === '') return importImage(context);
  const given = withTag(source, query.get('tag') ?? '');
  if (/^moby\/buildkit:buildx-/.test(given)) throw new DaemonError('system', builderAdvice);
  // A name without a tag pulls all its tags.
  const tags = /[:@][^/]*$/.test(given) ? [] : daemon.images.pushedTags(parseReference(given));
  const names = tags.length > 0 ? tags.map((tag) => withTag(given, tag)) : [given];
  const variants = names.map((name) => wantedVariant(context, parseReference(name)));
  const progress = new Progress();
  let isNewer = false;
  return new Promise((resolve, reject) => {
    const pullFrom = (turn: number): void => {
      const name = names[turn]!;
      const reference = parseReference(name);
      const repository = pathInRegistry(reference.repository);
      const id = reference.digest
        ? `${fullName(reference.repository)}@${reference.digest}`
        : (reference.tag ?? 'latest');
      const before = daemon.images.find(name);
      let begun = false;
      const begin = () => {
        if (begun) return;
        begun = true;
        progress.say({ status: `Pulling from ${repository}`, id });
        resolve({
          status: 200,
          headers: { 'content-type': 'application/json' },
          stream: (sink) => progress.attach(sink),
        });
      };
      daemon.images.pull(
        name,
        (result) => {
          if ('error' in result) {
            reject(result.error);
            // After the first tag the response has already begun, so a later error is sent in the stream.
            progress.say({ errorDetail: { message: result.error.message }, error: result.error.message });
            progress.end();
            return;
          }
          const layer = shortLayer(result.image.id);
          begin();
          const { size } = result.image.definition;
          // Give the "Extracting" message a full progress bar, because clients without a terminal omit messages that
          // have one.
          const whole = { progressDetail: { current: size, total: size }, progress: bar(size, size) };
          if (result.fresh)
            for (const status of ['Verifying Checksum', 'Download complete', 'Extracting', 'Pull complete'])
              progress.say({ status, progressDetail: {}, ...(status === 'Extracting' && whole), id: layer });
          progress.say({ status: `Digest: ${result.digest}` });
          isNewer ||= result.fresh || before?.id !== result.image.id;
          if (turn + 1 < names.length) return pullFrom(turn + 1);
          const shown = tags.length > 0 ? reference.repository : familiarName(reference);
          progress.say({
            status: isNewer
              ? `Status: Downloaded newer image for ${shown}`
              : `Status: Image is up to date for ${shown}`,
          });
          progress.end();
        },
        ({ imageID, size, duration }) => {
          begin();
          const id = shortLayer(imageID);
          progress.say({ status: 'Pulling fs layer', progressDetail: {}, id });
          const steps = Math.floor(duration / interval);
          const step = (done: number) => {
            if (progress.gone || done > steps) return;
            const current = Math.floor((size * done) / (steps + 1));
            progress.say({
              status: 'Downloading',
              progressDetail: { current, total: size },
              progress: bar(current, size),
              id,
            });
            daemon.after(interval, () => step(done + 1));
          };
          if (steps > 0) daemon.after(interval, () => step(1));
        },
        variants[turn],
      );
    };
    pullFrom(0);
  });
}

/** Returns the short ID of the image's only layer, for progress messages. */
function shortLayer(imageID: string): string {
  return imageID.slice(7, 19);
}

/** Returns the requested architecture if it isn't the machine's. Throws if the image has no such variant (API-63). */
function wantedVariant(
  { engine: { daemon }, query }: ContainerContext,
  reference: ReturnType<typeof parseReference>,
): Architecture | undefined {
  const other = readPlatform(query.get('platform') ?? '', daemon.architecture, daemon.profile.oldWords);
  // While the registry is down, the available variants are unknown.
  if (other === undefined || daemon.images.registry.down !== undefined) return undefined;
  const variant = variantFor(other, daemon, daemon.images.resolve(reference));
  if (variant) return variant;
  throw new DaemonError('not found', `no matching manifest for ${other} in the manifest list entries`);
}

/** Draws the engine's progress bar: 50 characters, followed by the byte counts. */
function bar(current: number, total: number): string {
  const full = Math.floor((current / total) * 50);
  const line = full < 50 ? `${'='.repeat(full)}>${' '.repeat(49 - full)}` : '='.repeat(50);
  return `[${line}]  ${humanSize(current)}/${humanSize(total)}`;
}
