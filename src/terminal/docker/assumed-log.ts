import type { Cli } from './cli';

/**
 * In a script, prints a note on why the log at `path` is empty: the simulation doesn't know the image, or has no log
 * lines for it.
 */
export async function noteAssumedLog(cli: Cli, path: string, image = ''): Promise<void> {
  if (cli.process.clock.timeout === undefined) return;
  const api = await cli.api();
  const [about] = await api.engine.lab.images([image]).catch(() => []);
  if (!about?.assumed && !about?.lacksLog) return;
  for await (const _ of await api.stream('GET', path, { query: { stdout: true, stderr: true, tail: '1' } })) return;
  const name = image.replace(/@.*/, '');
  cli.error(
    about.assumed
      ? `# The simulation doesn't know ${name}, so this log lacks the lines of its program\n`
      : `# The simulation has no log of ${name}: the real one may have lines\n`,
  );
}
