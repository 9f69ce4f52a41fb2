import './node-version';
import { version } from '../../package.json';
import { didYouMean } from './options/words';
import { isUsageError, printError, UsageError } from './usage';
import { reportShortWrites } from './whole-output';

/** Takes the arguments after the command's name, and returns the exit status. */
type Command = (args: readonly string[]) => Promise<number>;

/** The commands. Each import is a separate bundle, so that a command loads only the code it needs. */
const commands = new Map<string, () => Promise<Command>>([
  ['serve', async () => (await import('./serve')).serve],
  ['sh', async () => (await import('./sh')).sh],
  ['restore', async () => (await import('./sh')).restore],
  ['lab', async () => (await import('./lab')).lab],
  ['check', async () => (await import('./check')).check],
  ['init', async () => (await import('./check')).init],
  ['convert', async () => (await import('./convert')).convert],
  ['images', async () => (await import('./images')).images],
  ['explain', async () => (await import('./explain')).explain],
  ['completion', async () => (await import('./explain')).completion],
  ['doctor', async () => (await import('./simulations')).doctor],
  ['diff', async () => (await import('./swarms')).diff],
  ['export', async () => (await import('./swarms')).exportCommand],
  ['snapshot', async () => (await import('./swarms')).snapshot],
  ['plugin', async () => (await import('./swarms')).plugin],
  ['docker-plan', async () => (await import('./simulations')).dockerPlan],
  ['plan', async () => (await import('./simulations')).plan],
  ['deploy', async () => (await import('./simulations')).deploy],
  ['history', async () => (await import('./swarms')).history],
  ['status', async () => (await import('./swarms')).status],
  ['logs', async () => (await import('./swarms')).logs],
  ['exec', async () => (await import('./swarms')).exec],
  ['connections', async () => (await import('./simulations')).connections],
  ['test', async () => (await import('./sh')).test],
  ['chaos', async () => (await import('./simulations')).chaos],
]);

async function main([name, ...rest]: readonly string[]): Promise<number> {
  if (name === 'help' && rest[0] && rest[0] !== 'docker-plan' && commands.has(rest[0]))
    return main([rest[0], '--help']);

  switch (name) {
    case undefined:
    case 'help':
    case '--help':
    case '-h':
      process.stdout.write((await import('./options/help')).listOfCommands());
      return name === undefined ? 1 : 0;
    case 'version':
    case '--version':
    case '-v':
      process.stdout.write(`swarmscope ${version}\n`);
      return 0;
    case '--licenses':
      process.stdout.write((await import('./licences')).readLicences());
      return 0;
  }

  const load = commands.get(name);
  if (!load) {
    const suggestion = didYouMean(name, [...commands.keys(), 'help', '--help', 'version', '--version', '--licenses']);
    throw new UsageError(`unknown command: ${name}${suggestion}\nRun 'swarmscope --help' for a list of commands`);
  }
  const command = await load();
  return command(rest);
}

/** Exits once stdout and stderr are flushed, even if a simulated swarm is still busy. */
const end = (): void => void process.stdout.write('', () => process.stderr.write('', () => process.exit()));

/** These commands may print for ever. The others go on after their reader has left, so that their status still counts. */
const endlessCommands = ['sh', 'serve', 'exec', 'logs'];
/** The status of a process that SIGPIPE has ended. */
const closedPipeStatus = 141;

function onOutputError({ code, message }: NodeJS.ErrnoException): void {
  // A full disk must neither cut a deployment short nor change its status.
  if (code !== 'EPIPE' && process.argv[2] !== 'deploy') {
    process.stderr.write(`swarmscope: The output cannot be written: ${message}\n`);
    process.exit(1);
  }

  if (endlessCommands.includes(process.argv[2] ?? '')) process.exit(process.exitCode ?? closedPipeStatus);
}

for (const stream of [process.stdout, process.stderr]) {
  reportShortWrites(stream);
  stream.on('error', onOutputError);
}
// A file that is too large must only fail its write. Without a listener, write-file-atomic would let the signal kill us.
process.on('SIGXFSZ', () => {});

void main(process.argv.slice(2)).then(
  (status) => {
    process.exitCode = status;
    if (process.argv[2] === 'sh') end();
  },
  (error: unknown) => {
    const message = error instanceof Error ? error.message : String(error);
    printError(message);
    process.exitCode = isUsageError(error) ? 125 : 1;
    end();
  },
);
