// Reads one image's manifest and configuration. It never asks for a layer.
import { createHash } from 'node:crypto';
import { attempt } from '../../../api/errors';
import { isRecord } from '../../../formats/collections';
import { parseReference, pathInRegistry } from '../../../formats/reference';
import { choosePlatform } from '../../registry/platforms';
import { recordedConfig } from '../../registry/recorded-config';
import type { ImageRecord, RegistryQuestion } from '../../registry/records';
import { stringFields } from '../../registry-login';
import type { RemoteRegistry } from './registry';

type Fields = Readonly<Record<string, unknown>>;

const digestForm = /^(sha256|sha512):[a-f\d]{64,128}$/;
const platformForm = /^\w{1,20}\/\w{1,20}(?:\/[\w.]{1,20})?$/;

/** Returns the earlier record if the image's digest is known. Rejects with the reason if the image can't be read. */
export async function readImage(
  registry: RemoteRegistry,
  image: string,
  { platforms: ofNodes, known }: RegistryQuestion,
): Promise<ImageRecord> {
  const { repository, tag = 'latest', digest: pinned } = parseReference(image);
  const path = pathInRegistry(repository);

  const current = pinned ?? (await registry.digestOf(path, tag));
  const earlier = known.find(
    ({ digest, platform, platforms }) => digest === current && platform === choosePlatform(platforms, ofNodes),
  );
  if (earlier) return earlier;

  await registry.requirePull();
  const bytes = await registry.manifest(path, pinned ?? tag);
  const digest = pinned ?? digestOf(bytes, 'sha256');
  const top = verified(bytes, digest);
  const configOf = async (manifest: Fields) => {
    const wanted = configDigestIn(manifest);
    return verified(await registry.blob(path, wanted), wanted);
  };

  if (!Array.isArray(top.manifests)) {
    const file = await configOf(top);
    const platforms = [platformOf(file) ?? []].flat();
    return { digest, platform: platformFor(platforms, ofNodes), platforms, config: recordedConfig(file.config) };
  }

  const entries = entriesOfIndex(top.manifests);
  const platforms = [...entries.keys()];
  const platform = platformFor(platforms, ofNodes);
  const chosen = entries.get(platform) ?? '';
  const file = await configOf(verified(await registry.manifest(path, chosen), chosen));
  return { digest, platform, platforms, config: recordedConfig(file.config) };
}

const digestOf = (bytes: Buffer, algorithm: string): string =>
  `${algorithm}:${createHash(algorithm).update(bytes).digest('hex')}`;

function verified(bytes: Buffer, digest: string): Fields {
  const [algorithm = ''] = digest.split(':');
  if (digestOf(bytes, algorithm) !== digest) throw new Error("the registry's answer doesn't match its digest");

  const value: unknown = attempt(() => JSON.parse(bytes.toString()));
  if (!isRecord(value)) throw new Error("the registry's answer isn't JSON. Check that the address is a registry");
  return value;
}

function configDigestIn({ schemaVersion, config }: Fields): string {
  if (schemaVersion === 1) throw new Error('the image has a manifest of version 1, which Docker no longer pulls');

  const { digest = '' } = stringFields(config);
  if (!digestForm.test(digest)) throw new Error("the registry's manifest names no configuration");
  return digest;
}

/** Returns the digest of each platform. An attestation has the platform `unknown/unknown`, and isn't an image. */
function entriesOfIndex(manifests: readonly unknown[]): Map<string, string> {
  const entries = new Map<string, string>();
  for (const entry of manifests.filter(isRecord)) {
    const platform = platformOf(entry.platform);
    const { digest = '' } = stringFields(entry);
    if (platform && !entries.has(platform) && digestForm.test(digest)) entries.set(platform, digest);
  }
  return entries;
}

function platformOf(value: unknown): string | undefined {
  const { os, architecture, variant } = stringFields(isRecord(value) ? value : {});
  const platform = [os, architecture, variant].filter(Boolean).join('/');
  return os !== 'unknown' && platformForm.test(platform) ? platform : undefined;
}

function platformFor(offered: readonly string[], ofNodes: readonly string[]): string {
  if (offered.length === 0) throw new Error("the registry has something under this name that isn't an image");

  const platform = choosePlatform(offered, ofNodes);
  if (!platform) throw new Error(`the image exists for ${offered.join(', ')}, but not for ${ofNodes.join(' or ')}`);
  return platform;
}
