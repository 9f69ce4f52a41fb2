import type { Service, ServiceSpec } from '../../api';
import { withContainer } from '../../api/spec-edits';
import { closestSpelling } from '../../formats/spelling';
import { splitWords } from '../../formats/words';
import type { FormPlace } from '../../terminal/docker/service/typed';
import type { NewService } from '../../views/model/forms/new-service';
import { newServices, withSleep } from '../../views/model/forms/new-service';
import { mainSettings, serviceContainerSpec } from '../../views/model/forms/service-settings';
import { emptyService, withNetwork } from '../../views/model/forms/spec';
import { joinWords } from '../../views/model/forms/units';
import { t } from '../../views/model/l10n';

export interface TypedService {
  readonly label: string;
  readonly purpose: string | undefined;
  readonly spec: ServiceSpec;
  readonly resolvesImage: boolean;
  /** The networks that the typed text names but that don't exist yet. `spec` includes them. */
  readonly missingNetworks: readonly string[];
}

const command = /^\s*(?:[$#>]\s+)?(?:sudo\s+)?(?:docker\s+)?service\s+create(?:\s|$)/;

/**
 * Parses the short form `web nginx --replicas 5`, or a pasted `docker service create` command. Only the short form uses
 * `network` as its default network. Rejects if the text describes no service.
 */
export async function typedServices(
  text: string,
  place: FormPlace,
  services: readonly Service[],
  network?: string,
): Promise<TypedService[]> {
  const isCommand = command.test(text) || /^\s*-/.test(text);
  if (!isCommand && /^\W*(?:sudo\s+)?docker\s+\S/.test(text))
    throw new Error(t('This form accepts only "docker service create". Run other commands in the Swarm terminal.'));
  const words = splitWords(isCommand ? withoutShell(text.replace(command, '')) : text);
  const { spec, operands, resolvesImage, missingNetworks } = await readFlags(words, isCommand, place);
  const [image, ...args] = operands;
  if (isCommand && image === undefined) throw new Error(t('Add the image, such as nginx.'));
  const isNamed = image !== undefined && (isCommand || spec.Name !== '');
  const choices: NewService[] = isNamed
    ? [{ name: spec.Name, image, args }]
    : newServices(joinWords(operands), services);
  const base = network && !isCommand && !spec.TaskTemplate.Networks ? withNetwork(spec, network) : spec;
  const { Command, TTY } = serviceContainerSpec(spec);
  const mayEnd = Command || TTY || spec.Mode?.ReplicatedJob || spec.Mode?.GlobalJob;
  return choices
    .flatMap((choice) => (mayEnd ? choice : withSleep(choice)))
    .map((choice) => {
      const withoutImage = { ...base, Name: choice.name };
      const named = choice.image === '' ? withoutImage : mainSettings.image.write(choice.image, withoutImage);
      return {
        label: choice.image === '' ? choice.name : joinWords([choice.image, ...choice.args]),
        purpose: choice.purpose,
        spec: choice.args.length > 0 ? withContainer(named, { Args: choice.args }) : named,
        resolvesImage,
        missingNetworks,
      };
    });
}

async function readFlags(words: string[], isCommand: boolean, place: FormPlace) {
  if (!words.some((word) => word.startsWith('-')))
    return { spec: emptyService(), operands: words, resolvesImage: true, missingNetworks: [] };
  const { listServiceFlags, readServiceCreate } = await import('../../terminal/swarm-shell');
  return readServiceCreate(words, isCommand ? 0 : 2, place).catch((error: Error) => {
    if (isCommand || !/^unknown (shorthand )?flag/.test(error.message)) throw error;
    throw new Error(`${error.message}. ${adviceForFlag(error.message, listServiceFlags())}`);
  });
}

const volumeFlag = /(?: in -v| --volume)$/;
const longFlag = /--([\w-]+)$/;

function adviceForFlag(refusal: string, known: readonly string[]): string {
  if (volumeFlag.test(refusal)) return t('For a volume, use {0}.', '--mount source=data,target=/data');

  const meant = closestSpelling(longFlag.exec(refusal)?.[1] ?? '', known, 1);
  return meant ? t('You probably mean {0}.', `--${meant}`) : t('Put -- before the arguments of the container.');
}

/**
 * Joins continued lines, whose line breaks a one-line input turns into spaces. Throws for text that a shell would
 * expand or run.
 */
export function withoutShell(text: string): string {
  const refuse = (part: string): never => {
    throw new Error(
      t(
        'This form can’t evaluate the shell expression {0}. Type its value, or run the command in the Swarm terminal.',
        part,
      ),
    );
  };
  // Inside double quotes, a shell keeps a backslash before most characters, so double that backslash. Refuse
  // expansions.
  const inQuotes = (part: string) =>
    /^\\[$`"\\]/.test(part) ? part : part.startsWith('\\') ? `\\${part}` : refuse(part);
  return text.replace(
    /('[^']*')|("(?:\\.|[^"\\])*")|((?<!\S)(?:#.*|[\\`^]\s)|\\\s\s|\\\n)|(\\.)|\$[\w{(]\S*|[`|;&<>]/g,
    (part, single?: string, double?: string, lineEnd?: string, escaped?: string) =>
      lineEnd ? ' ' : (single ?? escaped ?? double?.replace(/\\.|\$[\w{(][^\s"]*|`/g, inQuotes) ?? refuse(part)),
  );
}
