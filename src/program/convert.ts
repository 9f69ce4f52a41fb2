import fs from 'node:fs';
import path from 'node:path';
import { english } from '../formats/message';
import { escapeCiCommands, oneLine } from '../formats/one-line';
import { decodeTextFile } from '../formats/text';
import { findComposeFile } from '../from-compose/compose-file';
import { convertCompose } from '../from-compose/convert';
import { summarize } from '../from-compose/summary';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { projectDisk } from './project';
import { environment, stackFiles } from './stack-files';
import { fileErrorText, printError, UsageError } from './usage';

export async function convert(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('convert', args);
  if (values.help) return printHelp('convert');

  const [file = findComposeFile(fs.readdirSync('.')), another] = positionals;
  if (file === undefined || another !== undefined)
    throw new UsageError("give one Compose file: 'swarmscope convert compose.yaml -o stack.yml'");

  try {
    return await convertFile(file, values.output === '-' ? undefined : values.output, values.profile);
  } catch (error) {
    printError((error as Error).message);
    return 2;
  }
}

async function convertFile(file: string, output: string | undefined, profiles?: readonly string[]): Promise<number> {
  const bytes = await stackFiles.read(file).catch((error) => Promise.reject(new Error(fileErrorText(file, error))));
  const conversion = await convertCompose({
    file: path.resolve(file),
    text: decodeTextFile(bytes),
    output: path.resolve(output ?? path.join(path.dirname(file), 'stack.yml')),
    profiles,
    env: environment(),
    disk: projectDisk,
  });

  const summary = escapeCiCommands(summarize(conversion, english));
  if (output === undefined) {
    process.stdout.write(conversion.text);
    process.stderr.write(`\n${summary}`);
  } else {
    // The copy may have the same credentials, so no more users can read it.
    createFile(output, conversion.text, (fs.statSync(file).mode & 0o666) | 0o600);
    process.stdout.write(`Wrote ${oneLine(output)}.\n\n${summary}`);
  }
  return conversion.problems.some(({ severity }) => severity === 'error') ? 1 : 0;
}

function createFile(file: string, text: string, mode: number): void {
  try {
    fs.writeFileSync(file, text, { flag: 'wx', mode });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') throw new Error(`${file} already exists, and stays as it is. Choose another name with -o`);

    if (syscall === 'write') fs.rmSync(file, { force: true });
    throw new Error(fileErrorText(file, error));
  }
}
