// Runs Git's plumbing, which then writes nothing and never fetches. It starts no filter unless it is asked to.
import { execFile } from 'node:child_process';
import path from 'node:path';
import { say } from '../../../formats/message';
import { RevisionError } from '../../revision';

/** A partial clone would fetch the objects that it lacks. */
const offline = { GIT_NO_LAZY_FETCH: '1', GIT_ALLOW_PROTOCOL: 'none', GIT_OPTIONAL_LOCKS: '0' };

export interface GitResult {
  readonly succeeded: boolean;
  readonly out: Buffer;
  readonly err: string;
}

export class Git {
  constructor(
    readonly folder: string,
    private readonly settings: readonly string[] = [],
  ) {}

  /** Rejects only if Git isn't installed. */
  attempt(args: readonly string[], input = '', timeout = 0): Promise<GitResult> {
    const settings = ['core.fsmonitor=', ...this.settings].flatMap((setting) => ['-c', setting]);
    // Windows looks for a program in the current folder first, where a pull request could put one.
    const cwd = path.dirname(process.execPath);
    const options = {
      cwd,
      env: { ...process.env, ...offline },
      encoding: 'buffer',
      maxBuffer: Infinity,
      timeout,
      windowsHide: true,
    } as const;

    return new Promise((resolve, reject) => {
      const { stdin } = execFile('git', ['-C', this.folder, ...settings, ...args], options, (error, out, err) => {
        if (error?.code !== 'ENOENT') return resolve({ succeeded: !error, out, err: String(err).trim() });

        reject(new RevisionError(say('A comparison with a commit needs git. Install it, or add it to the PATH.')));
      });
      stdin?.on('error', () => {}).end(input);
    });
  }

  async bytes(args: readonly string[], input?: string): Promise<Buffer> {
    const { succeeded, out, err } = await this.attempt(args, input);
    if (succeeded) return out;

    throw new RevisionError(
      say('Git can’t read the repository. Use a full clone, without --filter. Git says: {0}', err),
    );
  }

  /** Returns the one line that a command prints, or undefined if it fails. */
  async line(...args: string[]): Promise<string | undefined> {
    const { succeeded, out } = await this.attempt(args);
    return succeeded ? String(out).trim() : undefined;
  }

  async list(command: string, ...args: string[]): Promise<string[]> {
    return String(await this.bytes([command, '-z', ...args]))
      .split('\0')
      .filter(Boolean);
  }
}

const filterSetting = /^filter\..+\.(?:clean|process|required)$/;

/** Opens the repository that a folder belongs to, with its filters switched off. */
export async function openRepository(folder: string): Promise<Git> {
  const git = new Git(folder);
  const { succeeded, out, err } = await git.attempt(['rev-parse', '--show-toplevel']);
  if (!succeeded)
    throw new RevisionError(say('A comparison with a commit needs a clone of the repository. Git says: {0}', err));

  const filters = (await git.list('config', '--list', '--name-only')).filter((name) => filterSetting.test(name));
  // The option -c ends a name at its first equals sign, so such a filter would stay on.
  const odd = filters.find((name) => name.includes('='));
  if (odd) throw new RevisionError(say('Git’s setting {0} can’t be switched off. Rename that filter.', odd));

  return new Git(
    path.resolve(String(out).trim()),
    filters.map((name) => `${name}=`),
  );
}
