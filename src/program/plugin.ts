import fs from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { singleQuoted } from '../formats/words';
import { makeFolder } from '../simulation/engine/listeners/make-folder';
import { isExecutable } from '../simulation/engine/listeners/shipped-files';
import { writeWholeSync } from '../simulation/engine/listeners/write-whole';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { fileErrorText, printError, UsageError } from './usage';

/** Marks the plugin file as ours, so that another program's file is never removed. */
const mark = '# Written by "swarmscope plugin install"';

export async function plugin(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('plugin', args);
  if (values.help) return printHelp('plugin');

  const [action, ...more] = positionals;
  if (more.length > 0 || (action !== 'install' && action !== 'remove')) {
    throw new UsageError("say what to do: 'swarmscope plugin install' or 'swarmscope plugin remove'");
  }
  if (process.platform === 'win32') {
    printError("docker on Windows accepts only executables as plugins. Use 'swarmscope plan --context NAME'.");
    return 1;
  }
  const folder = path.join(process.env.DOCKER_CONFIG || path.join(os.homedir(), '.docker'), 'cli-plugins');
  const file = path.join(folder, 'docker-plan');
  try {
    const there = await fs.readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return undefined;
      throw error;
    });
    if (there !== undefined && !there.includes(mark)) {
      printError(`${file} belongs to another program. Remove it to install this one.`);
      return 1;
    }
    if (action === 'remove') {
      await fs.rm(file, { force: true });
      process.stdout.write(there === undefined ? 'The plugin was not installed.\n' : `Removed ${file}\n`);
      return 0;
    }
    makeFolder(folder);
    // Without `--`, Node itself would interpret the plugin's options, such as --env-file.
    const script = isExecutable ? [] : ['--', await fs.realpath(process.argv[1]!)];
    const line = [process.execPath, ...script, 'docker-plan'].map(singleQuoted).join(' ');
    writeWholeSync(file, `#!/bin/sh\n${mark}\nexec ${line} "$@"\n`, { mode: 0o755 });
    process.stdout.write(`Installed ${file}\nTry: docker plan -c stack.yml mystack\n`);
    return 0;
  } catch (error) {
    printError(fileErrorText(file, error));
    return 1;
  }
}
