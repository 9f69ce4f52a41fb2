import type { Program } from '../../../unix';
import { toolName } from '../../../unix';
import { normalizePath } from '../../../unix/files/file-system';
import { execLines } from '../../images/catalogue/programs';
import type { Container } from '../container';

/** Returns the error that a container's entrypoint script or init prints for a missing program. */
export function notFoundLine({ argv: [script = ''], definition, hostConfig }: Container, name: string): string {
  if (script === name && hostConfig.Init) return `[FATAL tini (7)] exec ${name} failed: No such file or directory`;
  const path = script.includes('/') ? script : `/usr/local/bin/${script}`;
  const [line, isBash] = execLines[definition.madeFrom ?? definition.name] ?? [];
  if (line === undefined) return `${path}: exec: ${name}: not found`;
  if (isBash) return `${path}: line ${line}: exec: ${name}: not found`;
  return definition.base === 'alpine'
    ? `${path}: exec: line ${line}: ${name}: not found`
    : `${path}: ${line}: exec: ${name}: not found`;
}

/**
 * Returns a program that fails like an entrypoint script or init that can't find its command. The Node image's script
 * passes an unknown command to `node`, which reports a missing module.
 */
export const commandNotFoundProgram =
  (container: Container): Program =>
  ({ argv: [name = ''], cwd, stderr }) => {
    const { argv, definition } = container;
    const isNode = (definition.madeFrom ?? definition.name) === 'node' && toolName(argv[0]!) === 'docker-entrypoint.sh';
    stderr(`${isNode ? `Error: Cannot find module '${normalizePath(name, cwd)}'` : notFoundLine(container, name)}\n`);
    return isNode ? 1 : 127;
  };
