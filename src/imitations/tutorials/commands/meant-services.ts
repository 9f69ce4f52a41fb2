// Guesses which service a tutorial's placeholder or command refers to.
import type { Service } from '../../../api';
import { isPlaceholder } from '../pages/author-words';
import { lowercaseWords } from '../pages/placeholders';

/** Client programs of database and queue servers, each with the images that contain it. */
const servers = [
  [/(?:^|\s)(?:psql|pg_\w+)\b/, /^(?:postgis|postgres|timescaledb)/],
  [/(?:^|\s)(?:mysql|mariadb)(?:dump|-dump|admin)?(?:\s|$)/, /^(?:mariadb|mysql|percona)/],
  [/(?:^|\s)mongo(?:sh|dump)?(?:\s|$)/, /^mongo(?:db)?$/],
  [/(?:^|\s)redis-cli\b/, /^redis$/],
  [/(?:^|\s)rabbitmqctl\b/, /^rabbitmq$/],
] as const;

/** Returns the only service whose name or image appears in a placeholder, such as `<web-container-id>`. */
export function serviceInPlaceholder(word: string, services: readonly Service[]): Service | undefined {
  const said = isPlaceholder(word)
    ? lowercaseWords(word).filter((one) => !/^(?:container|id|name|service)$/.test(one))
    : [];
  const only = (nameOf: (service: Service) => string) => {
    const found = services.filter((one) => lowercaseWords(nameOf(one)).some((part) => said.includes(part)));
    return found.length === 1 ? found[0] : undefined;
  };
  const spelled = (text: string) => ` ${lowercaseWords(text).join(' ')} `;
  const isIn = (text: string, { Spec }: Service) => spelled(text).includes(spelled(Spec.Name));
  // `<shop_web-container>` contains both service names `shop_web` and `web`. The longer one wins.
  const whole = services.filter(
    (one) => isIn(word, one) && lowercaseWords(one.Spec.Name).some((part) => said.includes(part)),
  );
  const [longest, second] = whole.filter(({ Spec }) => whole.every((other) => isIn(Spec.Name, other)));
  const rest = said.filter((one) => !lowercaseWords(longest?.Spec.Name ?? '').includes(one));
  const namesMore = services.some(({ Spec }) => lowercaseWords(Spec.Name).some((part) => rest.includes(part)));
  return (
    (second || namesMore ? undefined : longest) ??
    only(({ Spec }) => Spec.Name) ??
    only(({ Spec }) => Spec.TaskTemplate.ContainerSpec?.Image?.split(':')[0] ?? '')
  );
}

/**
 * Returns the only service whose image contains the client that the command runs (such as `psql`), or has the same name
 * as the command's `--image`.
 */
export function serviceByImage(command: readonly string[], services: readonly Service[]): Service | undefined {
  const nameOf = (image = '') => /([^/:@]*)(?::[^/]*)?$/.exec(image.replace(/@.*/, ''))![1]!;
  const line = command.join(' ');
  const next = /--image[ =](\S+)/.exec(line)?.[1];
  const server = servers.find(([client]) => client.test(line))?.[1];
  const found = services.filter(({ Spec }) => {
    const name = nameOf(Spec.TaskTemplate.ContainerSpec?.Image);
    return next ? name === nameOf(next) : server?.test(name);
  });
  return found.length === 1 ? found[0] : undefined;
}

/** Returns true if a command in a container connects to the service by name, as `curl web:8080` does. */
export const connectsToService = ({ Spec: { Name } }: Service, command: readonly string[]): boolean =>
  command.slice(1).some((word) => /^(?:\w+:\/\/|tasks\.)?([\w-]+)(?:$|[:/])/.exec(word)?.[1] === Name);

/** Returns the only service that has all the secrets that the commands read. */
export function serviceBySecrets(commands: string, services: readonly Service[]): Service | undefined {
  const read = commands.match(/\/run\/secrets\/[\w.-]+/g) ?? [];
  const has = ({ Spec }: Service, path: string) =>
    Spec.TaskTemplate.ContainerSpec?.Secrets?.some(({ File }) => [path, path.split('/').at(-1)].includes(File?.Name));
  const found = services.filter((one) => read.length > 0 && read.every((path) => has(one, path)));
  return found.length === 1 ? found[0] : undefined;
}
