// A registry's answer about an image, obtained through the swarm's engine.

import type { ServiceSpec, Task } from '../../api';
import { withTask } from '../../api/spec-edits';
import type { DistributionInspect, EngineClient } from '../../client/engine-client';
import type { LoginLookup } from '../../client/registry-login';
import { registryKeyOf } from '../../client/registry-login';
import { isRefusal, refusalOf } from '../../client/transport';
import { isImageReference } from '../../formats/reference';
import type { ClusterView } from '../checks';
import type { ComposeConfig } from '../compose/types';
import { taggedImage, withDigest, withTag } from '../deploy/image';

export type RegistryAnswer =
  | { readonly kind: 'found'; readonly found: DistributionInspect }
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

/** The manager sees each login that it asks with, so pass `logins` only if the deployment sends them. */
export function queryRegistries(
  client: EngineClient,
  config: ComposeConfig,
  { tasks = [] }: ClusterView,
  logins?: LoginLookup,
): Promise<RegistryAnswers> {
  return askRegistries(client, imagesOf(config), { tasks: async () => tasks, logins });
}

/** Asks for the digests that a change will send, with the logins that it will send. `signal` ends the waiting. */
export function resolveImages(
  client: EngineClient,
  images: readonly string[],
  loginOf: (image: string) => string | undefined,
  signal?: AbortSignal,
): Promise<RegistryAnswers> {
  let listed: Promise<Task[]> | undefined;
  const tasks = () => (listed ??= client.tasks.list().catch(() => []));
  const logins: LoginLookup = async (image) => {
    const auth = loginOf(image);
    return auth === undefined ? undefined : { registry: registryKeyOf(image), auth };
  };
  const names = new Set(images.filter(isImageReference).map(taggedImage));
  return askRegistries(client, [...names], { tasks, logins, stop: signal });
}

/**
 * Pins a spec's image to the digest that its registry named. If the registry gave no answer, a service keeps the digest
 * that it has for the same tag, as the plan assumes. Docker would drop it, and so replace every task.
 */
export function withRegistryAnswer(given: ServiceSpec, answers: RegistryAnswers, stored?: ServiceSpec): ServiceSpec {
  const spec = withTag(given);
  const { ContainerSpec, Placement } = spec.TaskTemplate;
  const answer = answers.get(ContainerSpec?.Image ?? '');
  if (answer?.kind === 'found') return withDigest(spec, answer.found);

  const Image = stored?.TaskTemplate.ContainerSpec?.Image ?? '';
  const isSilent = answer?.kind === 'unknown' && !answer.isDenied;
  if (!isSilent || !`${Image}@`.startsWith(`${ContainerSpec?.Image}@`)) return spec;

  const Platforms = stored?.TaskTemplate.Placement?.Platforms;
  return withTask(spec, {
    ContainerSpec: { ...ContainerSpec, Image },
    ...(Platforms && { Placement: { ...Placement, Platforms } }),
  });
}

interface Inquiry {
  readonly tasks: () => Promise<readonly Task[]>;
  readonly logins: LoginLookup | undefined;
  readonly stop?: AbortSignal;
}

async function askRegistries(
  client: EngineClient,
  images: readonly string[],
  { tasks, logins, stop }: Inquiry,
): Promise<RegistryAnswers> {
  const hasRun = async (image: string) =>
    (await tasks()).some(
      ({ Spec, Status }) => Spec.ContainerSpec?.Image === image && ['running', 'complete'].includes(Status.State),
    );
  const succeeds = (question: Promise<unknown>) => question.then(Boolean, () => false);
  const silent = new Set<string>();
  const ask = async (image: string): Promise<RegistryAnswer> => {
    const noAnswer = { kind: 'unknown', why: `no answer within ${registryTimeout / 1_000}s` } as const;
    if (stop?.aborted || silent.has(registryKeyOf(image))) return noAnswer;
    let loginTrouble: string | undefined;
    const login = await logins?.(image).catch((error: Error) => {
      loginTrouble = error.message;
    });
    const timeout = AbortSignal.timeout(registryTimeout);
    const signal = stop ? AbortSignal.any([stop, timeout]) : timeout;
    try {
      return { kind: 'found', found: await distribution(client, image, signal, login?.auth) };
    } catch (error) {
      if (timeout.aborted || stop?.aborted) {
        silent.add(registryKeyOf(image));
        return noAnswer;
      }
      const { message } = error as Error;
      if (loginTrouble || !isMissing(error))
        return {
          kind: 'unknown',
          why: loginTrouble ?? message.replace(/\s+/g, ' ').trim(),
          isDenied: isDenied(error),
        };
      return { kind: (await hasRun(image)) || (await succeeds(client.images.inspect(image))) ? 'local' : 'missing' };
    }
  };
  const answers = new Map<string, RegistryAnswer>();
  const waiting = images.values();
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
