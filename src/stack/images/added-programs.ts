// Finds the programs that a Dockerfile's steps may add to its base.

import { execForm } from '../../simulation/daemon/build/dockerfile';
import type { ImageDefinition } from '../../simulation/daemon/images/definition';
import type { DockerfileFacts } from '../../simulation/daemon/images/records';
import { findDockerfile } from '../../simulation/daemon/images/records';
import { baseName } from '../project/disk';
import type { Step } from './stages';
import { commandsOf } from './stages';

const packageInstallation =
  /\b(?:apk|apt|apt-get|yum|dnf|microdnf|zypper|pip3?|uv|poetry|gem|bundle|go|cargo|npm|yarn|pnpm)\b.* (?:add|install|i|ci|sync)\b|\binstall_packages\b/;
/** Matches a step that runs a script, unpacks an archive, or takes its packages from a file or a variable. */
const unnamedInstallation =
  /^(?:\S*\/)?(?:ba)?sh\b|^\S*\.sh\b|^\.\/|^(?:tar|unzip|xargs|dpkg|rpm)\b|^make\b.* install|\b(?:apk|apt|apt-get|yum|dnf)\b.*\$/;
const removal = /\b(?:apk|apt|apt-get|yum|dnf|microdnf)\b.* (?:del|remove|purge)\b|^rm\b/;
/** Matches the folders that are or hold a folder of programs. */
const programFolder = /^\/(?:usr\/?(?:local\/?)?)?$|\/s?bin\/?$/;
const folderSource = /(?:^|\/)(?:\.|s?bin|rootfs|root|usr|local)?\/?$|\*|\.(?:tar|tgz|gz|xz)$/;
const netcatPackage = /netcat|ncat/;

/** Match the steps that install no program of the system, and those that install only its libraries and compilers. */
const plainStep =
  /^(?:\w+=\S* |--(?:mount|network)=\S+ )*(?:pip3?|uv|poetry|pipenv|npm|yarn|pnpm|corepack|bun|bundle|composer|go|cargo|python3? -m (?:pip|venv)|python3? manage\.py|mkdir|chown|chmod|touch|rm|cd|set|echo|true|add(?:user|group)|(?:user|group)(?:add|mod)|apk update|apt(?:-get)? (?:update|clean))(?: |$)/;
const libraryStep =
  /^(?:\w+=\S* )*(?:apk|apt|apt-get)(?: -\S+)* (?:add|install)(?: (?:-\S+|lib(?!curl)\S+|(?:musl|python3)-dev|gcc|g\+\+|make|build-(?:essential|base)|ca-certificates|openssl|tzdata|tini|dumb-init))+$/;
/** Browsers for tests come with a script that installs what they need. */
const withSystemPackages = /with-deps|install-deps/;

const addsNoSystemProgram = (line: string): boolean =>
  (plainStep.test(line) && !withSystemPackages.test(line)) || libraryStep.test(line);

/** Returns the program that a word may name, as `curl=8.5` or `/usr/bin/curl` does. */
function programIn(word: string): string {
  const [name = ''] = baseName(word).split(/[=@~<>]|-minimal$/);
  return netcatPackage.test(name) ? 'nc' : name;
}

export function addedProgramsOf(
  steps: readonly Step[],
): Pick<DockerfileFacts, 'added' | 'alsoAdds' | 'addsNoDownloader'> {
  const commands = steps.filter(({ name }) => name === 'RUN').flatMap(commandsOf);
  const lines = commands.map((words) => words.join(' ')).filter((line) => !removal.test(line));
  const copies = steps.filter(({ name }) => name === 'COPY' || name === 'ADD').map(({ text }) => execForm(text) ?? []);

  const words = [...lines.flatMap((line) => line.split(' ')), ...copies.flat()];
  const added = [...new Set(words.map(programIn).filter((name) => /^[a-z][\w.+-]*$/i.test(name)))];

  const copiesFolder = (paths: readonly string[]) =>
    programFolder.test(paths.at(-1) ?? '') && paths.slice(0, -1).some((source) => folderSource.test(source));
  if (copies.some(copiesFolder) || lines.some((line) => unnamedInstallation.test(line)))
    return { added, alsoAdds: 'anything' };

  return {
    added,
    alsoAdds: lines.some((line) => packageInstallation.test(line)) ? 'packages' : undefined,
    ...(lines.every(addsNoSystemProgram) && { addsNoDownloader: true }),
  };
}

/** True if the Dockerfile of an image may install a program, or another version of one that its base has. */
export function mayInstall({ records }: Pick<ImageDefinition, 'records'>, program: string): boolean {
  const { added = [], alsoAdds } = findDockerfile(records) ?? {};
  return alsoAdds === 'anything' || added.includes(program);
}
