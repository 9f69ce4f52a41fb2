// A registry's answer about an image, obtained through the swarm's engine.
import type { DistributionInspect, EngineClient } from '../../client/engine-client';
import type { LoginLookup } from '../../client/registry-login';
import { registryKeyOf } from '../../client/registry-login';
import { isRefusal, refusalOf } from '../../client/transport';
import { isImageReference } from '../../formats/reference';
import type { ClusterView } from '../../stack/checks';
import type { ComposeConfig } from '../../stack/compose/types';
import { taggedImage } from '../../stack/deploy/image';

export type RegistryAnswer =
  /** `needsLogin` is true if the registry refuses the request without the user's login. */
  | { readonly kind: 'found'; readonly found: DistributionInspect; readonly needsLogin: boolean }
  /** `local`: the registry lacks the image, but a node has it. */
  | { readonly kind: 'missing' | 'local' }
  /** `isDenied` is true if the registry denied access, so that Docker gets no digest either. */
  | { readonly kind: 'unknown'; readonly why: string; readonly isDenied?: boolean };

/** Registry answers by tagged image name. */
export type RegistryAnswers = ReadonlyMap<string, RegistryAnswer>;

const concurrency = 8;
/** Milliseconds to wait for a registry. An engine that can't reach one takes minutes to give up. */
const registryTimeout = 15_000;

export const imagesOf = ({ services }: ComposeConfig): string[] => [
  ...new Set(Object.values(services).flatMap(({ image = '' }) => (isImageReference(image) ? taggedImage(image) : []))),
];

export async function queryRegistries(
  client: EngineClient,
  config: ComposeConfig,
  { tasks = [] }: ClusterView,
  logins?: LoginLookup,
): Promise<RegistryAnswers> {
  const ran = tasks.filter(({ Status }) => Status.State === 'running' || Status.State === 'complete');
  const onNodes = new Set(ran.map(({ Spec }) => Spec.ContainerSpec?.Image));
  const succeeds = (question: Promise<unknown>) => question.then(Boolean, () => false);
  const silent = new Set<string>();
  const ask = async (image: string): Promise<RegistryAnswer> => {
    const noAnswer = { kind: 'unknown', why: `no answer within ${registryTimeout / 1_000}s` } as const;
    if (silent.has(registryKeyOf(image))) return noAnswer;
    let loginTrouble: string | undefined;
    const login = await logins?.(image).catch((error: Error) => {
      loginTrouble = error.message;
    });
    const signal = AbortSignal.timeout(registryTimeout);
    try {
      const found = await distribution(client, image, signal, login?.auth);
      const needsLogin =
        !!login &&
        (await distribution(client, image, signal).then(
          () => false,
          (error) => isDenied(error) || isMissing(error),
        ));
      return { kind: 'found', found, needsLogin };
    } catch (error) {
      if (signal.aborted) {
        silent.add(registryKeyOf(image));
        return noAnswer;
      }
      const { message } = error as Error;
      if (loginTrouble || !isMissing(error))
        return { kind: 'unknown', why: loginTrouble ?? message.replace(/\s+/g, ' ').trim(), isDenied: isDenied(error) };
      return { kind: onNodes.has(image) || (await succeeds(client.images.inspect(image))) ? 'local' : 'missing' };
    }
  };
  const answers = new Map<string, RegistryAnswer>();
  const waiting = imagesOf(config).values();
  const work = async () => {
    for (const image of waiting) answers.set(image, await ask(image));
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  return answers;
}

/** True if the registry lacks the image. The engine forwards Harbor's "artifact NAME not found" with status 500. */
const isMissing = (error: unknown): boolean =>
  isRefusal(error) &&
  (/manifest unknown|name unknown|\b(artifact|repository|manifest( for)?|tag) (\S+ )?not found/i.test(error.message) ||
    (error.status === 404 && !/page not found|<html|HTTP 404/i.test(error.message)));

const isDenied = (error: unknown): boolean =>
  isRefusal(error) &&
  (error.status === 401 || error.status === 403 || /unauthorized|denied|no basic auth/i.test(error.message));

async function distribution({ transport }: EngineClient, image: string, signal: AbortSignal, auth?: string) {
  const headers = auth === undefined ? undefined : { 'X-Registry-Auth': auth };
  const request = { method: 'GET', path: `/distribution/${image}/json`, headers, signal } as const;
  const { status, body } = await transport.request(request);
  if (status >= 400) throw refusalOf(request, status, body);
  const found = body as DistributionInspect | undefined;
  if (!/^sha\d+:[a-f0-9]{64,}$/.test(String(found?.Descriptor?.digest)) || !Array.isArray(found?.Platforms ?? []))
    throw new Error('the answer has no digest');
  return found!;
}
