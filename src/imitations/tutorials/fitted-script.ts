import type { EngineClient } from '../../client/engine-client';
import { userName } from '../../client/node/home';
import { shownPath } from '../../client/user-files/node/disk';
import type { Files } from '../../simulation/unix/files';
import { normalizePath } from '../../simulation/unix/files/paths';
import { moveHome } from '../../simulation/unix/programs/accounts/sudo';
import { isAddress } from '../../simulation/unix/programs/dns/dns-client';
import { loggedInConfigJson } from '../../terminal/docker/system/registry';
import type { Engines } from '../../terminal/shell/engines';
import { engineAt } from '../../terminal/shell/engines';
import type { ShellMachine } from '../../terminal/shell/machine';
import type { ShellOptions } from '../../terminal/shell/shell';
import { isAuthorsAddress } from './commands/author-addresses';
import { homesIn, readScriptWithCalls, readTutorialText } from './machines/called-scripts';
import { expectedMachines, machineChangeNotes } from './machines/expectations';
import type { Expected, Given } from './machines/expected';
import { createsMachinesAndSwarm } from './machines/own-swarm';
import type { Home } from './machines/page-home';
import { homeOfPage, withHome } from './machines/page-home';
import type { Place, SwarmGuesses } from './machines/swarm-guesses';
import { swarmGuesses } from './machines/swarm-guesses';
import { vagrantFolder, withFolder, withVagrant } from './machines/vagrant';
import type { Say } from './notes';
import { guessNotes } from './notes';
import { promptGuesses, usualGuesses } from './prompt-guesses';
import { withScriptGuesses } from './script-guesses';

/** Returns the name and address of a machine that a script refers to, completed from /etc/hosts. */
function placeOf(host: string, hosts = ''): Place {
  const lines = hosts.split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  const [address = '', name = ''] = lines.find((words) => words.includes(host)) ?? [];
  const isNumeric = /^[\d.]+$/.test(host);
  const known = isNumeric ? name : host;
  return {
    ...(known && { name: known.replace(/\..*/, '') }),
    ...(isNumeric ? { address: host } : /^(?:10|172|192)\.[\d.]+$/.test(address) && { address }),
  };
}

type Start = Pick<ShellOptions, 'argv' | 'cwd' | 'env'>;

/** Reads a script for `swarmscope sh` in advance, and adapts the machines, the files and the shell to it. */
export class FittedScript {
  readonly expected: Expected;
  /**
   * Docker's client settings, with a login. Scripts that push images assume that their author has already logged in.
   */
  readonly settings = loggedInConfigJson(userName());
  /** Additional folders that containers can mount. */
  readonly folders: readonly string[];
  readonly #say: Say;
  readonly #script: string;
  readonly #page: string;
  readonly #home: Home | undefined;

  /** `piped` is the script's text, if it was read from a pipe. */
  constructor(
    given: Given & { readonly writesFiles: boolean },
    private readonly cwd: string,
    private readonly piped: string | undefined,
    print: Say,
  ) {
    this.#say = guessNotes(print);
    this.#script = readScriptWithCalls(given.argv, cwd, piped);
    this.#page = readTutorialText(given.argv, cwd, piped);
    const { note, ...expected } = expectedMachines(this.#script, this.#page, given);
    this.expected = expected;
    for (const line of machineChangeNotes(given, expected, note)) this.#say(`# ${line}\n`);
    this.#home = given.host === undefined && !given.writesFiles ? homeOfPage(this.#page, cwd) : undefined;
    this.folders = [vagrantFolder, ...(this.#home ? [this.#home.path] : [])];
  }

  /** Returns the user's files, plus the Vagrant folder and the author's home folder. */
  mountable(files: Files): Files {
    return withVagrant(this.#home ? withFolder(files, shownPath(this.cwd), this.#home.path) : files, this.cwd);
  }

  onSwarm(
    clientOf: (machine: string) => EngineClient,
    sleep: (milliseconds: number) => Promise<void>,
  ): Promise<SwarmGuesses> {
    return swarmGuesses(this.expected, clientOf, sleep, this.#say);
  }

  /**
   * Returns the shell's machine with the tutorial guesses added. `make` creates the machines that the script refers to.
   * It is undefined in an interactive shell or with the real clock.
   */
  onMachine(machine: ShellMachine, engines: Engines, make: SwarmGuesses['meet'] | undefined): ShellMachine {
    const files = machine.isReal?.() ? machine.files : this.#withFolders(machine.files);
    const hasOldTools = /\bifconfig\b.*\binet addr\b/.test(this.#script);
    if (hasOldTools) this.#say('# This script looks for "inet addr": its machines have the old ifconfig\n');
    if (!make)
      return {
        ...machine,
        files,
        guesses: { ...promptGuesses, forShell: () => ({ ...usualGuesses(this.#say), hasOldTools }) },
      };
    const meet = (host: string, serves = false) => make(host, placeOf(host, files.read('/etc/hosts')), serves);
    // Returns true for a machine that the script should have created itself. `default` doesn't count, because Docker
    // Toolbox always provides it.
    const isUnmade = (host: string) =>
      this.#page === '' && /^(?!default$)[\w-]+$/.test(host) && createsMachinesAndSwarm(this.#script);
    const meeting: Engines = {
      ...engines,
      addressOf: (host) => placeOf(host, files.read('/etc/hosts')).address,
      meet: async (host) =>
        isUnmade(host) || (isAddress(host) && !(await isAuthorsAddress(engines.here, host))) ? undefined : meet(host),
    };
    const cwd = shownPath(this.cwd);
    const text = this.#page && (this.piped ?? files.read(normalizePath(shownPath(this.expected.argv[1]!), cwd)));
    // Normalize line endings, as a terminal does with pasted text.
    const page = text
      ? { text: text.replaceAll('\r\n', '\n'), cwd, hasPerson: Boolean(process.stdin.isTTY) }
      : undefined;
    return withScriptGuesses(
      { ...machine, files, engine: (address, tls) => engineAt(meeting, address, tls) },
      { meet, page, hasOldTools, say: this.#say },
    );
  }

  /** Returns the shell's start options, moved to the author's home folder if the tutorial starts there. */
  start({ argv, cwd, env }: Start): Start {
    if (!this.#home) return { argv, cwd, env };
    this.#say(`# This page begins in ${this.#home.path}, which shows the current folder\n`);
    const variables = new Map(Object.entries(env));
    moveHome(variables, this.#home.path);
    return {
      argv: argv.with(1, normalizePath(argv[1]!, cwd)),
      cwd: this.#home.path,
      env: Object.fromEntries(variables),
    };
  }

  /** Adds the folders that the script's author had to the simulated machine. */
  #withFolders(shown: Files): Files {
    const usual = withVagrant(shown, this.cwd);
    if (usual !== shown && this.#script.includes(vagrantFolder))
      this.#say(`# ${vagrantFolder} shows the folder of the Vagrantfile on all machines\n`);
    const files = this.#home ? withHome(usual, this.#home, shownPath(this.cwd)) : usual;
    for (const home of homesIn(this.#script))
      if (!files.exists(home) && !`${process.env.HOME}/`.startsWith(`${home}/`)) {
        files.makeFolder(home);
        this.#say(`# This script names ${home}: its machine has that folder\n`);
      }
    return files;
  }
}
