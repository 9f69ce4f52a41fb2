import type { Handler } from '../../terminal/docker/cli';
import { CliError } from '../../terminal/docker/errors';
import { fetchImageIndex } from '../../terminal/docker/system/registries-only';

/**
 * Implements `docker buildx imagetools inspect`, which scripts use to find a tag's digest. `--format` supports only
 * `.Name`, `.Manifest` and the manifest's digest and media type.
 */
export const inspectImage: Handler = async (call) => {
  const { cli, flags, operands } = call;
  const { name, descriptor, index } = await fetchImageIndex(call, (whole) => `ERROR: ${whole}: not found`);
  const { schemaVersion, mediaType, manifests } = index;
  const { digest } = descriptor;
  const raw = JSON.stringify(index, undefined, 2);
  const platforms = manifests.map(
    (one) =>
      `  Name:      ${name.split('@')[0]}@${one.digest}\n  MediaType: ${one.mediaType}\n  Platform:  ${one.platform.os}/${one.platform.architecture}\n`,
  );
  const whole = `Name:      ${name}\nMediaType: ${mediaType}\nDigest:    ${digest}\n           \nManifests: \n${platforms.join('             \n')}`;
  const fields = new Map<string, unknown>([
    ['.Name', operands[0]],
    ['.Manifest', { schemaVersion, mediaType, digest, size: raw.length, manifests }],
    ['.Manifest.Digest', digest],
    ['.Manifest.MediaType', mediaType],
  ]);
  const formatted = flags.text('format').replace(/\{\{ *(json +)?(.*?) *\}\}/g, (action, json, field) => {
    const value = fields.get(field);
    if (value === undefined)
      throw new CliError(`ERROR: ${action} isn't simulated: use ${[...fields.keys()].join(', ')}`);
    return json ? JSON.stringify(value, undefined, 2) : typeof value === 'string' ? value : whole;
  });
  cli.out(flags.is('raw') ? raw : formatted || whole);
};
