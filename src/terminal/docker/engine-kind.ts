import type { CliVersion } from './cli-version';
import type { Command, Flag, Needs } from './command';
import { CliError } from './errors';
import { commandLine } from './usage';

/** The engine's properties from the first ping (API-5). Defaults are used if the engine can't be reached. */
export interface EngineKind {
  /** The version of the docker CLI that matches the engine. */
  readonly client: CliVersion;
  /** The minor version of the API that both the CLI and the engine support. */
  readonly api: number;
  readonly experimental: boolean;
  readonly os: string;
  /** The node's swarm state. Undefined if the engine doesn't report it. */
  readonly swarm: { readonly state: string; readonly manager: boolean } | undefined;
}

/** Returns true if help should list a command or flag with these requirements for this engine. */
export function isShownInHelp(needs: Needs, engine: EngineKind): boolean {
  if (needs.experimental && !engine.experimental) return false;
  if (needs.os && engine.os !== '' && needs.os !== engine.os) return false;
  if (needs.swarm && engine.swarm) {
    if (needs.swarm === 'manager' ? !engine.swarm.manager : engine.swarm.state === 'inactive') return false;
  }
  return (needs.api ?? 0) <= engine.api;
}

/**
 * Throws if a command or one of its flags needs a newer API, another OS or experimental features. Contacts the engine
 * only if there is such a requirement.
 */
export async function checkSupport(
  commands: readonly Command[],
  flags: readonly Flag[],
  engine: () => Promise<EngineKind>,
): Promise<void> {
  const command = commands.at(-1)!;
  const line = commandLine(command);
  for (const { needs } of [...commands].reverse()) {
    const why = await missing(needs, engine);
    if (why) throw new CliError(`${line} ${why}`);
  }
  const errors: string[] = [];
  for (const { name, needs } of flags) {
    const why = await missing(needs, engine);
    if (why) errors.push(`"--${name}" ${why}`);
  }
  if (errors.length > 0) throw new CliError(errors.join('\n'));
}

async function missing(needs: Needs, engine: () => Promise<EngineKind>): Promise<string | undefined> {
  if (needs.api !== undefined && needs.api > (await engine()).api) {
    return `requires API version 1.${needs.api}, but the Docker daemon API version is 1.${(await engine()).api}`;
  }
  if (needs.os !== undefined && (await engine()).os !== '' && needs.os !== (await engine()).os) {
    const daemon = `but the Docker daemon is running on ${(await engine()).os}`;
    return `is only supported on a Docker daemon running on ${needs.os}, ${daemon}`;
  }
  if (needs.experimental && !(await engine()).experimental) {
    return 'is only supported on a Docker daemon with experimental features enabled';
  }
  return undefined;
}
