import { bytesOf } from './octets';
import { isUtf16, strayOctet } from './text';

/**
 * Parses an `env_file` or `--env-file` as the docker command does: `NAME=value` lines are literal, including quotes. A
 * bare name's value comes from the environment. Throws the docker command's error messages.
 */
export function parseEnvFile(
  text: string,
  file: string,
): readonly (readonly [name: string, value: string | undefined])[] {
  const wrong = (why: string) => new Error(`invalid env file (${file}): ${why}`);
  return text.split('\n').flatMap((ended, index) => {
    const raw = ended.replace(/\r$/, '');
    if (strayOctet(raw) !== undefined)
      throw wrong(`invalid utf8 bytes at line ${index + 1}: [${bytesOf(raw).join(' ')}]`);
    // The docker command accepts variable names in UTF-16, but no container starts with them.
    if (isUtf16(raw)) throw wrong(`line ${index + 1} is UTF-16 text; save the file as UTF-8`);
    const line = raw.trimStart();
    if (line === '' || line.startsWith('#')) return [];
    const equals = line.indexOf('=');
    const name = equals < 0 ? line : line.slice(0, equals);
    if (name === '') throw wrong(`no variable name on line '${line}'`);
    if (/[ \t]/.test(name)) throw wrong(`variable '${name}' contains whitespaces`);
    return [[name, equals < 0 ? undefined : line.slice(equals + 1)] as const];
  });
}
