import type { RawConnection } from '../../../client/transport';
import { DetachKeys, defaultDetachKeys, parseDetachKeys } from '../../../simulation/engine/routes/detach-keys';
import type { Api } from '../api';
import type { Cli } from '../cli';
import { copyFrames } from '../streams';

export interface Interaction {
  readonly line: RawConnection;
  readonly tty: boolean;
  /** True if stdin is forwarded to the container. */
  readonly input: boolean;
  readonly output: boolean;
  readonly detachKeys: string;
}

/**
 * Connects the CLI's streams to a program in a container, until its output ends (`ended`) or the user types the detach
 * keys.
 */
export async function interact(cli: Cli, interaction: Interaction): Promise<'ended' | 'detached'> {
  const { line, tty, input, output } = interaction;
  const { stdin, stdout, stderr } = cli.process;
  const restore = input && tty ? stdin.raw() : () => {};
  const shown = async () => {
    if (tty) for await (const chunk of line.output) stdout.write(chunk);
    else await copyFrames(line.output, stdout, stderr);
    return 'ended' as const;
  };
  try {
    const typed = input ? type(cli, interaction) : Promise.resolve(line.end());
    const detached = typed.then((how) => (how === 'detached' ? how : new Promise<never>(() => {})));
    return output ? await Promise.race([shown(), detached]) : await typed.then((how) => how ?? 'ended');
  } finally {
    restore();
    line.close();
  }
}

async function type(cli: Cli, { line, tty, detachKeys }: Interaction): Promise<'detached' | undefined> {
  const keys = parseDetachKeys(detachKeys);
  if (!keys) cli.warn(`invalid detach escape keys, using default: Unknown character: '${detachKeys}'`);
  const watch = tty ? new DetachKeys(keys ?? defaultDetachKeys) : undefined;
  for (;;) {
    const chunk = await cli.process.stdin.read(true);
    if (!chunk) break;
    const { passed, left } = watch?.pass(chunk) ?? { passed: chunk, left: false };
    if (passed.length > 0) line.write(passed);
    if (left) return 'detached';
  }
  line.end();
  return undefined;
}

/** Keeps a container's terminal the same size as the user's, until the returned function is called. */
export function followSize(cli: Cli, api: Api, path: string): () => void {
  const { stdout } = cli.process;
  const resize = () => {
    const size = stdout.size;
    // Errors are ignored, because the program may have exited already.
    if (size) void api.post(`${path}/resize`, { query: { h: size.rows, w: size.columns } }).catch(() => {});
  };
  resize();
  return stdout.onResize(resize);
}

/** Returns the detach keys from the flag, or else from the CLI's settings. */
export async function detachKeysOf(cli: Cli, given: string): Promise<string> {
  return given || ((await cli.settings()).detachKeys ?? '');
}
