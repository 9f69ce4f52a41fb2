import type { Command } from '../../../../simulation/daemon/guest';
import { systemPackageTools } from '../../../../simulation/daemon/images/catalogue/programs';
import { second } from '../../../../simulation/runtime';
import type { Program } from '../../../../simulation/unix';
import { sleep } from '../../../../simulation/unix';
import { markStandIn, noteImitated } from '../../../../simulation/unix/built-program';
import { reportSkippedWork } from '../../../../simulation/unix/gap';
import { ofLibraries, unlisted } from '../../../../simulation/unix/process';
import { installServers } from '../../../../simulation/unix/programs/packages/yum';
import { switchModules } from '../../servers/apache/command';
import { buildGo } from '../go/build';
import { buildJava } from '../java/build';
import { buildOutput } from '../node/build-output';
import { buildPages } from '../node/front-end';
import { buildToolFailure } from './build-failures';
import { withPhp } from './health-checks';
import {
  installedLibraryMarkers,
  leavePackages,
  oldReleaseMarkers,
  unknownFilesMarker,
  unknownRowsMarkersFor,
} from './libraries';

const installers =
  /^(?:bundle|cargo|composer|corepack|t?dnf|emerge|gem|git|go|install|microdnf|npm|pacman|pip3?|pipx|pnpm|poetry|rpm|swupd|uv|yarn|yum|zypper)$/;

/** Imitates an installer, a compiler or an unknown tool. Leaves the files and markers that later commands look for. */
export function buildToolProgram({ container, argv, name }: Command): Program {
  return withPhp(argv, function* (process) {
    const { builds, definition } = container;
    const failure = builds && !definition.unknown ? buildToolFailure(process, builds.guessed) : undefined;
    if (failure) {
      process.stderr(failure.said);
      return failure.code;
    }
    if (container.mounts.length > 0) markStandIn(process);
    else noteImitated(process);
    if (!builds && name === 'git' && argv.includes('clone'))
      process.stderr("git: the simulation doesn't reach the real network: the clone has no files\n");
    // Says that the program isn't simulated, because the user would otherwise assume that it did its work.
    else if (!builds && !installers.test(name) && !/^(?:go|jar|javac|mvn|gradle)/.test(name))
      reportSkippedWork(process, `${name}: what this program does is not simulated`);
    if (name === 'go' || name === 'go-wrapper') buildGo(process);
    if (/^(?:jar|javac|mvnw?|gradlew?)$/.test(name)) buildJava(process);
    buildPages(process);
    buildOutput(process);
    switchModules(process);
    if (builds) installServers(process);
    leavePackages(process, builds !== undefined);
    const libraries = installedLibraryMarkers(process);
    builds?.guessed.add(libraries ? `${name} install` : name);
    process.addTools([
      ...(libraries ?? [unknownFilesMarker]),
      ...oldReleaseMarkers(process),
      ...unknownRowsMarkersFor(process),
    ]);
    yield sleep(process.sim, second);
    const isFirst = !definition.anyTool && !container.extraTools?.has('*');
    if (/dnf$|^(?:emerge|pacman|rpm|swupd|yum|zypper)$/.test(name))
      process.addTools(['*', unlisted, ...argv.filter((word) => systemPackageTools.test(word))]);
    else if (installers.test(name)) process.addTools(isFirst ? ['*', ofLibraries] : ['*']);
    return 0;
  });
}
