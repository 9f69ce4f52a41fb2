// A service as its tasks get it: with the variables of its env files, and with what the project knows about its image.
import { descriptionLabel } from '../../api';
import { parseEnvFile } from '../../formats/env-file';
import { decodeUtf8File } from '../../formats/text';
import type { ImageFacts } from '../../simulation/daemon/images/facts';
import { containerFacts, imageFacts } from '../../simulation/daemon/images/facts';
import { fromBase64 } from '../../simulation/runtime/base64';
import type { LoadedStack } from '../compose/load';
import { toAbsolutePath } from '../compose/paths';
import type { ComposeConfig, ComposeService } from '../compose/types';
import { descriptionKey } from '../deploy/describe';
import { newMap } from '../yaml/values';

/** What a project says about its services outside the stack files. */
export interface ServiceSources {
  /** The base64 contents of files, by absolute path. */
  readonly contents?: ReadonlyMap<string, string | null> | undefined;
  /** The text of the images file, with the records that `withImageRecords` added. */
  readonly images?: string | undefined;
}

export interface EffectiveService extends ComposeService {
  /** Set if the project knows more about the image than the catalogue does. Read it with `serviceFacts`. */
  readonly facts?: ImageFacts | undefined;
  /** The variables of the env files, each with the entry of `env_file` that sets it last. */
  readonly fileVariables?: ReadonlyMap<string, { readonly value: string; readonly file: string }>;
}

export const serviceFacts = ({ facts, image }: Pick<EffectiveService, 'facts' | 'image'>): ImageFacts =>
  facts ?? imageFacts(image);

export function completeServices({ config, folder }: LoadedStack, { contents, images }: ServiceSources): ComposeConfig {
  const services = newMap<EffectiveService>();

  for (const [name, service] of Object.entries(config.services)) {
    const Labels = descriptionLabelOf(service);
    const facts = images || Labels ? containerFacts({ Image: service.image, Labels }, images) : undefined;
    const fileVariables = new Map(
      service.env_file?.flatMap((file) =>
        readVariables(contents?.get(toAbsolutePath(folder, file))).flatMap(([key, value]) =>
          value === undefined ? [] : [[key, { value, file }] as const],
        ),
      ),
    );

    const fromFiles = Object.fromEntries([...fileVariables].map(([key, { value }]) => [key, value]));
    const isAsWritten = !facts && fileVariables.size === 0;
    services[name] = isAsWritten
      ? service
      : { ...service, facts, fileVariables, environment: { ...fromFiles, ...service.environment } };
  }

  return { ...config, services };
}

function readVariables(data: string | null | undefined): ReturnType<typeof parseEnvFile> {
  try {
    return parseEnvFile(decodeUtf8File(fromBase64(data ?? '')), '');
  } catch {
    // A rule reports the file that Docker refuses.
    return [];
  }
}

/** Returns the label in which a deployment to a simulated swarm passes on a service's description. */
export function descriptionLabelOf({ extras }: ComposeService): Record<string, string> | undefined {
  const description = extras?.[descriptionKey];
  return description === undefined ? undefined : { [descriptionLabel]: JSON.stringify(description) };
}
