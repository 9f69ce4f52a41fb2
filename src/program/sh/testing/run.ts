import { folderWith } from '../../../../test/testing/folder';
import { sh } from '../command';

/** The result of a script whose output isn't a terminal. */
export interface ScriptResult {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

export const runScript = (cwd: string, script: string, ...options: string[]): Promise<ScriptResult> =>
  runShell(cwd, [...options, '-c', script]);

/** Matches the `#` notes that any script may print, and that have their own tests. */
const usualRemarks =
  /# This run changed \d+ existing .*\n|# The simulation runs programs in .*\n|# This file .* reads it as a page.*\n| \(a guess: .*\)/g;

/** Runs `swarmscope sh` in a folder, and strips the usual `#` notes from stderr. */
export async function runShell(cwd: string, args: readonly string[]): Promise<ScriptResult> {
  const ran = await runVerbatim(cwd, args);
  return { ...ran, err: ran.err.replace(usualRemarks, '') };
}

const choosesSwarm = /^--(?:engine|host|strict)\b/;

/** The tests' expected outputs come from Docker 28, unless a test chooses its swarm. */
export const onRecordedEngine = (args: readonly string[]): readonly string[] =>
  args.some((arg) => choosesSwarm.test(arg)) ? args : ['--engine', '28', ...args];

export async function runVerbatim(cwd: string, args: readonly string[]): Promise<ScriptResult> {
  let [out, err] = ['', ''];
  const stdout = (bytes: Uint8Array) => {
    out += Buffer.from(bytes).toString();
  };
  const stderr = (bytes: Uint8Array) => {
    err += Buffer.from(bytes).toString();
  };
  return { status: await sh(onRecordedEngine(args), { cwd, stdout, stderr }), out, err };
}

/** Creates a temporary folder for a test file, and a function that runs scripts there. */
export function scriptFolder(): { cwd: string; run: (script: string, ...options: string[]) => Promise<ScriptResult> } {
  const cwd = folderWith({});
  return { cwd, run: (script, ...options) => runScript(cwd, script, ...options) };
}
