import type { CliVersion } from './cli-version';
import type { Command, Flag, Needs } from './command';
import { CliError } from './errors';
import { commandLine } from './usage';

/** What the engine said of itself when it was first asked (API-5); nothing of it is known when it cannot be reached. */
export interface EngineKind {
  /** The docker command that goes with the engine. */
  readonly client: CliVersion;
  /** Minor version of API 1 that both sides speak. */
  readonly api: number;
  readonly experimental: boolean;
  readonly os: string;
  /** Undefined when the engine does not tell. */
  readonly swarm: { readonly state: string; readonly manager: boolean } | undefined;
}

/** Whether help shows what has these needs. */
export function isShown(needs: Needs, engine: EngineKind): boolean {
  if (needs.experimental && !engine.experimental) return false;
  if (needs.os && engine.os !== '' && needs.os !== engine.os) return false;
  if (needs.swarm && engine.swarm) {
    if (needs.swarm === 'manager' ? !engine.swarm.manager : engine.swarm.state === 'inactive') return false;
  }
  return (needs.api ?? 0) <= engine.api;
}

/**
 * Throws when the engine is too old or of another kind for a command or one of its flags. The engine is asked only when
 * something depends on it.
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
