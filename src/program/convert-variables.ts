// The options --run and --exports of `convert`, which give Docker the variables of a stack.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { findProgram } from '../client/node/programs';
import { decodeTextFile } from '../formats/text';
import type { Place } from '../from-compose/definitions';
import type { SaveEnvFile } from '../from-compose/exports';
import { loadVariables, ownVariables, writeExports } from '../from-compose/exports';
import { readDocuments } from '../stack/compose-files/documents';
import type { YamlMap } from '../stack/yaml/values';
import { environment, stackFiles } from './stack-files';
import { fileErrorText, printError } from './usage';

/** The statuses with which a shell says that it couldn't start a command. */
const notStarted = 126;
const notFound = 127;

const currentPlace = (): Place => ({ folder: path.resolve(), env: environment(), disk: stackFiles });

const usualEnvFiles = (): string[] => (fs.existsSync('.env') ? ['.env'] : []);

async function readStackFile(file: string): Promise<YamlMap> {
  const bytes = await stackFiles.read(file).catch((error) => Promise.reject(new Error(fileErrorText(file, error))));
  const [document] = readDocuments(decodeTextFile(bytes));
  return document?.value ?? {};
}

/** Throws if a file can't be read, or has a variable that a shell can't take. */
export async function printExports(file: string, envFiles = usualEnvFiles()): Promise<number> {
  if (process.stdout.isTTY)
    throw new Error(
      '--exports would show passwords here. Deploy with: swarmscope convert --run FILE -- docker stack deploy ...',
    );

  process.stdout.write(await writeExports(await readStackFile(file), envFiles, currentPlace()));
  return 0;
}

/** Starts a command without a shell, and returns its status. Throws if the variables can't be loaded. */
export async function runWithVariables(
  files: readonly string[],
  command: readonly string[],
  envFiles = usualEnvFiles(),
): Promise<number> {
  const place = currentPlace();

  // The copies of env files have credentials, so only the user can read them, and only while the command runs.
  let folder: string | undefined;
  let count = 0;
  const save: SaveEnvFile = (_variable, text) => {
    folder ??= fs.mkdtempSync(path.join(os.tmpdir(), 'swarmscope-env-'));
    const copy = path.resolve(folder, `${++count}.env`);
    fs.writeFileSync(copy, text, { mode: 0o600 });
    return copy;
  };

  try {
    const loaded = await loadVariables(await Promise.all(files.map(readStackFile)), envFiles, place, save);
    return await startCommand(command, place, loaded);
  } finally {
    if (folder !== undefined) fs.rmSync(folder, { recursive: true, force: true });
  }
}

async function startCommand(
  [name = '', ...args]: readonly string[],
  place: Place,
  loaded: ReadonlyMap<string, string>,
): Promise<number> {
  const program = findProgram(name, place.env);
  if (program === undefined) {
    printError(`${name} isn't on the PATH`);
    return notFound;
  }

  try {
    return await runInForeground(program, args, { ...ownVariables(place.env), ...Object.fromEntries(loaded) });
  } catch (error) {
    printError(`${name} can't be started: ${fileErrorText(program, error)}`);
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? notFound : notStarted;
  }
}

async function runInForeground(program: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  const child = spawn(program, args, { env, stdio: 'inherit' });

  // A terminal sends Ctrl-C to the command too, and a second signal would make it skip its cleanup.
  const passOn = (signal: NodeJS.Signals) => {
    if (signal !== 'SIGINT' || !process.stdin.isTTY) child.kill(signal);
  };
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.on(signal, passOn);

  try {
    const [status, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
    return status ?? 128 + os.constants.signals[signal];
  } finally {
    for (const signal of signals) process.off(signal, passOn);
  }
}
