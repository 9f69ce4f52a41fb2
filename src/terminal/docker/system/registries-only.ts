import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { isRefusal } from '../../../client/transport';
import { fullName, parseReference } from '../../../formats/reference';
import { isSimulated } from '../../shell/engines';
import type { Handler, Handlers } from '../cli';
import { CliError } from '../errors';

/**
 * Refuses a command for which the real CLI talks directly to a registry or signature server. This CLI can only reach
 * engines.
 */
const toRegistry: Handler = async ({ command }) => {
  throw new CliError(
    `docker ${command.path} talks to a registry without the engine, and this docker command reaches engines only.\nThe docker command that Docker ships can do it.`,
  );
};

const ofPlugins: Handler = async ({ command }) => {
  throw new CliError(
    `This docker command doesn't have docker ${command.path}.\nThe docker command that Docker ships can do it.`,
  );
};

/**
 * Returns the image index (manifest list) for a command's image operand. Works only with a simulated engine. `missing`
 * builds the error message for an unknown image.
 */
export async function fetchImageIndex(call: Parameters<Handler>[0], missing: (name: string) => string) {
  const { engine } = await call.cli.api();
  if (!(await isSimulated(engine))) await toRegistry(call);
  const { repository, digest, tag = digest ? undefined : 'latest' } = parseReference(call.operands.at(-1)!);
  const name = `${fullName(repository)}${tag ? `:${tag}` : ''}${digest ? `@${digest}` : ''}`;
  const { Descriptor, Platforms } = await engine.images.distribution(name).catch((error: unknown) => {
    throw isRefusal(error) ? new CliError(missing(name)) : error;
  });
  const manifests = (Platforms ?? []).map((platform) => ({
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    size: 2_292,
    digest: `sha256:${bytesToHex(sha256(utf8ToBytes(Descriptor.digest + platform.architecture)))}`,
    platform,
  }));
  const index = { schemaVersion: 2, mediaType: 'application/vnd.oci.image.index.v1+json', manifests };
  return { name, descriptor: Descriptor, index };
}

/** Implements `docker manifest inspect`, which scripts use to check that an image was pushed. */
const manifestList: Handler = async (call) => {
  const { name, index } = await fetchImageIndex(call, (whole) => `no such manifest: ${whole}`);
  if (call.flags.is('verbose')) {
    const all = index.manifests.map(({ mediaType, digest, size, platform }) => ({
      Ref: `${name.split('@')[0]}@${digest}`,
      Descriptor: { mediaType, digest, size, platform },
    }));
    call.cli.out(`${JSON.stringify(all, undefined, '\t')}\n`);
  } else call.cli.out(`${JSON.stringify(index, undefined, 3)}\n`);
};

const signatures: Handler = async ({ cli, flags, operands }) => {
  if (!flags.is('pretty')) cli.out('[]\n');
  throw new CliError(operands.map((name) => `no signatures or cannot access ${name}`).join('\n'));
};

export const registryHandlers: Handlers = {
  'manifest annotate': toRegistry,
  'manifest create': toRegistry,
  'manifest inspect': manifestList,
  'manifest push': toRegistry,
  'manifest rm': toRegistry,
  'plugin create': ofPlugins,
  'plugin upgrade': ofPlugins,
  'trust inspect': signatures,
  'trust key generate': toRegistry,
  'trust key load': toRegistry,
  'trust revoke': toRegistry,
  'trust sign': toRegistry,
  'trust signer add': toRegistry,
  'trust signer remove': toRegistry,
};
