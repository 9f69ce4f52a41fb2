// The option --run of `convert`, which gives Docker the variables of a stack.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { dockerFolder } from '../client/node/docker-contexts';
import { findProgram } from '../client/node/programs';
import { namesCredentialHelper } from '../client/node/user-logins';
import { decodeTextFile } from '../formats/text';
import type { Place } from '../from-compose/definitions';
import type { SaveEnvFile } from '../from-compose/load-variables';
import { describeRenaming, loadVariables } from '../from-compose/load-variables';
import { steersCredentialHelper } from '../from-compose/reserved-names';
import { readDocuments } from '../stack/compose-files/documents';
import type { YamlMap } from '../stack/yaml/values';
import { handleStopSignals } from './signals';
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
    await checkCredentialHelpers([...loaded.keys()], command);
    return await startCommand(command, place, loaded);
  } finally {
    if (folder !== undefined) fs.rmSync(folder, { recursive: true, force: true });
  }
}

const configOption = /^--config(?:=|$)/;

/** Throws if Docker may start a credential helper that would obey one of these variables. */
async function checkCredentialHelpers(names: readonly string[], command: readonly string[]): Promise<void> {
  const name = names.find(steersCredentialHelper);
  if (name === undefined) return;

  const named = command.flatMap((word, index) =>
    configOption.test(word) ? word.replace(configOption, '') || (command[index + 1] ?? []) : [],
  );
  for (const folder of [dockerFolder({}), ...named])
    if (await namesCredentialHelper(folder))
      throw new Error(
        `a file can't set ${name}, because the credential helper in ${path.join(folder, 'config.json')} may obey it. ${describeRenaming(name)}`,
      );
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
    return await runInForeground(program, args, { ...place.env, ...Object.fromEntries(loaded) });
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
  using _signals = handleStopSignals(passOn);

  const [status, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
  return status ?? 128 + os.constants.signals[signal];
}
