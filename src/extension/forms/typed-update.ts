// The text of *Update Image*: an image with any flags of `docker service update`, or that whole command.
import type { Service, ServiceSpec } from '../../api';
import { messageOf } from '../../api/errors';
import { splitWords } from '../../formats/words';
import type { FormPlace } from '../../terminal/docker/service/typed';
import { checkImage } from '../../views/model/forms/checks';
import { mainSettings } from '../../views/model/forms/service-settings';
import { t } from '../../views/model/l10n';
import type { DockerCommand } from './docker-command';
import { dockerCommand } from './docker-command';
import { checkTypedSpec } from './service-choices';
import { withoutShell } from './typed-service';

const commandStart = /^\s*(?:[$#>]\s+)?(?:sudo\s+)?(?:docker\s+)?service\s+update(?:\s|$)/;
const imageFlag = /^--image(?:=|$)/;

/** A first word such as `1.28`, `v2-alpine`, `latest` or `:stable`. As an image, it would mean `1.28:latest`. */
const bareTag = /^(?::(?=\w)|(?=(?:v?\d+(?:\.\d+)*(?:-[\w.-]+)?|latest)(?:\s|$)))/;
const tagAndDigest = /(?::[\w.-]+)?(?:@.*)?$/;

/** If the text starts with a tag alone, returns it with the service's present image in front. */
export function completeTag(text: string, image: string): { text: string; why: string } | undefined {
  if (!bareTag.test(text)) return undefined;

  const repository = image.replace(tagAndDigest, '');
  return { text: `${repository}:${text.replace(bareTag, '')}`, why: t('This is a tag without an image.') };
}

/** Returns the arguments of the `docker` command. Throws if the text has no valid image. */
function readArguments(text: string, service: string): string[] {
  const words = splitWords(withoutShell(text.replace(commandStart, '')));
  if (commandStart.test(text)) return words;
  if (words.some((word) => imageFlag.test(word))) return [...words, service];

  const [image = ''] = words;
  const error = image.startsWith('-') ? t('Type the image first, and then any flags.') : checkImage(image);
  if (error) throw new Error(error);
  return ['--image', ...words, service];
}

/** Finds the errors that need no parsing of flags, for each keystroke. */
export function checkTypedUpdate(text: string, service: string): string | undefined {
  try {
    readArguments(text, service);
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

export const typedUpdateCommand = (text: string, service: string): DockerCommand =>
  dockerCommand(
    'service update',
    [],
    ...readArguments(checkTypedUpdate(text, service) ? '--image IMAGE' : text, service),
  );

/** Returns the changed spec. Rejects with Docker's message for a wrong flag, or with the form's for a wrong value. */
export async function readTypedUpdate(
  text: string,
  before: ServiceSpec,
  place: FormPlace,
  services: readonly Service[],
): Promise<{ spec: ServiceSpec; resolvesImage: boolean }> {
  const words = readArguments(text, before.Name);
  const [flag, image = '', ...rest] = words;
  if (flag === '--image' && rest.length === 1 && rest[0] === before.Name)
    return { spec: mainSettings.image.write(image, before), resolvesImage: true };

  const { readServiceUpdate } = await import('../../terminal/swarm-shell');
  const { spec, operands, resolvesImage, rollsBack } = await readServiceUpdate(words, before, place);
  if (rollsBack) throw new Error(t('This form can’t roll back. Use Roll Back Service.'));
  if (operands.join(' ') !== before.Name)
    throw new Error(
      t('This form changes only {0}. Type one image, and any flags of "docker service update".', before.Name),
    );

  const error = checkTypedSpec(spec, services, before);
  if (error) throw new Error(error);
  return { spec: mainSettings.image.write(mainSettings.image.read(spec), spec), resolvesImage };
}
