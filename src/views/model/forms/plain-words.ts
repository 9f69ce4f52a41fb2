import { t } from '../l10n';

/** Docker's error messages that forms can cause, each with a plain explanation and fix. */
const rules: readonly (readonly [RegExp, (...parts: string[]) => string])[] = [
  [
    /ingress mode can't be used with dnsrr/,
    () => t('DNS round robin doesn’t work with a port in the routing mesh. Use vip, or publish the port in host mode.'),
  ],
  [
    /port '(\d+)' is already in use by service '(.*?)'/,
    (port, service) => t('{0} already publishes port {1}. Choose another port.', service, port),
  ],
  [/duplicate published ports/, () => t('The same port is published twice. Remove one of the two entries.')],
  [
    /invalid (?:hostPort: |containerPort: |(?:target|published) port \()([^)]*)/,
    (port) => t('"{0}" isn’t a port. Use numbers up to 65535, such as 8080:80.', port),
  ],
  [/invalid (?:mode specified|value for tmpfs-mode)/, () => t('Enter the permissions in octal, such as 0440.')],
  [/parsing (".*"): value out of range/, (number) => t('{0} is too large. Enter a smaller number.', number)],
  [/strconv\.ParseUint|must be non-negative/, () => t('Enter 0 or a positive whole number, such as 3.')],
  [/strconv\.(?:ParseInt|Atoi)/, () => t('Enter a whole number, such as 3.')],
  [/strconv\.ParseFloat|as a rational number/, () => t('Enter a number, such as 2 or 0.5.')],
  [/value is too precise/, () => t('Use fewer digits after the decimal point.')],
  [/invalid (?:size|suffix|value for tmpfs-size):/, () => t('Enter a size, such as 100m or 1g.')],
  [/time: .*duration "/, () => t('Enter a duration with its unit, such as 10s, 5m or 1m30s.')],
  [/cannot be negative/, () => t('The value can’t be negative.')],
  [
    /name must be valid as a DNS name component/,
    () => t('Use letters, digits, "-" and "_" in the name. Start and end with a letter or digit.'),
  ],
  [/name must be 63 characters or fewer/, () => t('Shorten the name to 63 characters.')],
  [/(?:service|network with name) (\S+) already exists/, (name) => t('{0} exists already. Choose another name.', name)],
  [/image reference must be provided/, () => t('Add the image, such as nginx.')],
  [
    /(".*") is not a valid repository\/tag/,
    (image) => t('{0} isn’t a valid image name. Use lowercase letters, as in nginx or team/app:1.2.', image),
  ],
  [
    /invalid CIDR address: (.*)/,
    (subnet) => t('{0} isn’t a subnet. Enter an address with a prefix length, such as 10.0.3.0/24.', subnet),
  ],
  [
    /no matching subnet for gateway|"--gateway" flag/,
    () => t('The gateway must be an address in the subnet. Leave it empty to use the subnet’s first address.'),
  ],
  [
    /constraint expected one operator|^(?:key|value) '.*' is invalid/,
    () => t('Write a constraint as key==value or key!=value, such as node.role==worker.'),
  ],
  [/invalid memory value/, () => t('A task needs at least 4 MiB of memory. Add a unit, such as 100m or 1g.')],
  [/invalid cpu value/, () => t('A task needs at least 0.001 CPUs.')],
  [/duplicate mount target/, () => t('Two mounts have the same target. Choose another path in the container.')],
  [
    /^(?:secret|config) not found: (.*)/,
    (name) => t('{0} doesn’t exist. Create it first in the view "Secrets, Configs and Volumes".', name),
  ],
];

const grpcStatus = /rpc error: code = \w+ desc = /g;

/** Removes gRPC's status from a text, which leaves the engine's own words. */
export const engineWords = (text: string): string => text.replace(grpcStatus, '');

/** Rewords an engine error for a form. Programs get Docker's own text. */
export function rewordEngineError(refusal: string): string {
  const text = engineWords(refusal).replace(/^Error response from daemon: /, '');
  // Name the flag in the error, because a typed command may contain several numbers.
  const flag = /^invalid argument ".*" for "(?:-\w, )?(--(?!publish|gateway)[\w-]+)" flag/.exec(text)?.[1];
  for (const [pattern, words] of rules) {
    const found = pattern.exec(text);
    if (found) return [flag, words(...found.slice(1))].filter(Boolean).join(': ');
  }
  return text;
}
