// Makes images as a registry stores them.
import { createHash } from 'node:crypto';

export interface StoredObject {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly bytes: Buffer;
}

export interface MadeImage {
  readonly blobs: readonly StoredObject[];
  /** The platforms' manifests, and then the index if there is one. */
  readonly manifests: readonly StoredObject[];
  readonly digest: string;
}

function stored(kind: string, value: unknown): StoredObject {
  const bytes = Buffer.from(JSON.stringify(value));
  const digest = `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
  return { mediaType: `application/vnd.oci.image.${kind}`, digest, size: bytes.length, bytes };
}

const descriptorOf = ({ bytes, ...descriptor }: StoredObject) => descriptor;

function platformOf(text: string) {
  const [os, architecture, variant] = text.split('/');
  return { os, architecture, variant };
}

export const layer = stored('layer.v1.tar', 'the content of a layer');

export function imageWith(config: object, platform = 'linux/amd64'): MadeImage {
  const file = stored('config.v1+json', { ...platformOf(platform), config, history: [{ created_by: 'ARG KEY=x' }] });
  const manifest = stored('manifest.v1+json', {
    schemaVersion: 2,
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    config: descriptorOf(file),
    layers: [descriptorOf(layer)],
  });
  return { blobs: [layer, file], manifests: [manifest], digest: manifest.digest };
}

export function indexWith(configs: Readonly<Record<string, object>>): MadeImage {
  const parts = Object.entries(configs).map(([platform, config]) => ({ platform, ...imageWith(config, platform) }));
  const index = stored('index.v1+json', {
    schemaVersion: 2,
    mediaType: 'application/vnd.oci.image.index.v1+json',
    manifests: parts.flatMap(({ platform, manifests }) =>
      manifests.map((manifest) => ({ ...descriptorOf(manifest), platform: platformOf(platform) })),
    ),
  });
  const manifests = [...parts.flatMap((part) => part.manifests), index];
  return { blobs: parts.flatMap((part) => part.blobs), manifests, digest: index.digest };
}

export const exposing = (port: number) => ({ ExposedPorts: { [`${port}/tcp`]: {} } });
