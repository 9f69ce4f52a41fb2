import { goQuote } from '../../../formats/template/literals';
import { architectureAliases, architectures, operatingSystems } from '../../../simulation/engine/routes/platform';
import { CliError } from '../errors';

/** Parses a platform such as `linux/arm/v7` into OS, architecture and variant. Throws with Docker's error message. */
export function parsePlatform(text: string) {
  const fail = (why: string) => new CliError(`${goQuote(text)}: ${why}: invalid argument`);
  if (text.includes('*')) throw fail('wildcards not yet supported');
  const parts = text.split('/');
  for (const [place, part] of parts.slice(0, 4).entries()) {
    if (place === 0 ? /^([\w.-]+)(\([\w.:-]+\))?$/.test(part) : /^[\w.-]+$/.test(part)) continue;
    const [component, named, pattern] =
      place === 0
        ? ['OS component', 'OSAndVersion specifier component', String.raw`^([A-Za-z0-9_-]+)(?:\(([A-Za-z0-9_.-]*)\))?$`]
        : ['component', 'platform specifier component', '^[A-Za-z0-9_.-]+$'];
    throw new CliError(
      `${goQuote(part)} is an invalid ${component} of ${goQuote(text)}: ${named} must match ${goQuote(pattern)}: invalid argument`,
    );
  }
  const [system = '', machine = 'amd64', variant] = parts;
  if (parts.length > 3) throw fail('cannot parse platform specifier');
  if (parts.length > 1) return { ...architectureOf(machine, variant), os: system.toLowerCase() };
  if (operatingSystems.has(system.toLowerCase())) return { architecture: 'amd64', os: system.toLowerCase() };
  const found = architectureOf(system);
  if (!architectures.has(found.architecture)) throw fail('unknown operating system or architecture');
  return { ...found, os: 'linux' };
}

function architectureOf(name: string, variant?: string) {
  const lower = name.toLowerCase();
  const [architecture, usual] = architectureAliases[lower] ?? [lower];
  // `armhf` and `armel` imply their variant, even if another one is given.
  const own = architecture === 'arm' ? (usual ?? variant) : (variant ?? usual);
  return { architecture, ...(own && { variant: own }) };
}

/** Converts a `--platform` value to a JSON query parameter. Returns undefined for an empty value. */
export function platformQuery(text: string): string | undefined {
  return text === '' ? undefined : JSON.stringify(parsePlatform(text));
}
