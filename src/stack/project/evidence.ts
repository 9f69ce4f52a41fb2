// Decides how sure we are that the files of a search are a stack. A guess must never fail a command.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { isComposeOnlyEntry, isComposeOnlyForm } from '../checks/compose-only';
import type { LoadProblem } from '../compose/load';
import { folderOf } from '../compose/paths';
import { findTemplates, isUnreadTemplate, mayComeFromVariable } from '../compose/rendering';
import { beforeDeploy } from '../deploy/read';
import { isMap } from '../yaml/values';
import type { Candidate } from './candidates';
import type { FileUses } from './deployments';
import { baseName, foldersUpFrom, isInFolder } from './disk';
import { productionWord, wordsOf } from './names';
import { findGaps, findParts } from './parts';
import { templateEnding } from './search';
import { isPlainlyForSwarm } from './stack-file';
import type { LeftOut, ProjectStack, StackEvidence } from './types';

/** A swarm ignores these settings of a service, so they suggest that its author runs it with Compose. */
const composeKeys = ['build', 'container_name', 'devices', 'network_mode', 'privileged'];

const hasServiceKey = ({ loaded }: Candidate, keys: readonly string[]): boolean =>
  loaded.sources
    .flatMap(({ raw }) => (isMap(raw.services) ? Object.values(raw.services) : []))
    .some((service) => isMap(service) && keys.some((key) => key in service));

export const hasComposeKey = (candidate: Candidate): boolean => hasServiceKey(candidate, composeKeys);

function isAcceptedByCompose({ kind, schema, path }: LoadProblem): boolean {
  if (!schema) return kind === 'forbidden' || kind === 'version';
  return schema.kind === 'unknown' ? isComposeOnlyEntry(schema.path, schema.entry ?? '') : isComposeOnlyForm(path);
}

/** True if a swarm refuses the files for something that Compose accepts. */
const needsCompose = ({ loaded }: Candidate): boolean =>
  loaded.problems.some(isAcceptedByCompose) ||
  Object.values(loaded.config.services).some(({ image, build }) => build && !image);

const isPlainStack = ({ loaded }: Candidate): boolean =>
  loaded.sources.some(({ name, document }) => isPlainlyForSwarm(baseName(name), document.text));

function looksLikeCompose(candidate: Candidate, { ofCompose }: FileUses): boolean {
  const { path, matched, isForSwarm } = candidate;
  if (ofCompose.has(path)) return needsCompose(candidate) || !isPlainStack(candidate);
  if (isPlainStack(candidate)) return false;

  const hasDeploy = hasServiceKey(candidate, ['deploy']);
  if (needsCompose(candidate)) return hasComposeKey(candidate) || !(isForSwarm || (matched && hasDeploy));
  if (isForSwarm || hasDeploy) return false;

  const isForProduction = wordsOf(baseName(path)).some((word) => productionWord.test(word));
  return matched ? hasServiceKey(candidate, ['build']) && !isForProduction : hasComposeKey(candidate);
}

const showsSwarm = (candidate: Candidate): boolean => candidate.isForSwarm || hasServiceKey(candidate, ['deploy']);

/** True for a file without any swarm setting, if the nearest other files with services are all meant for Compose. */
function isAmongComposeFiles(candidate: Candidate, all: readonly Candidate[]): boolean {
  if (candidate.matched || showsSwarm(candidate)) return false;

  const others = all.filter(
    (other) => !candidate.files.includes(other.path) && hasServiceKey(other, ['image', 'build']),
  );
  for (const folder of foldersUpFrom(folderOf(candidate.path))) {
    const nearest = others.filter(({ path }) => isInFolder(folder, path));
    if (nearest.length > 0) return !nearest.some(showsSwarm) && nearest.every(hasComposeKey);
  }
  return false;
}

const isNamedTemplate = ({ files }: Candidate): boolean => files.some((file) => templateEnding.test(file));

/** True if Docker would refuse the files as they are, for a reason that their pipeline may remove. */
function needsRewrite(candidate: Candidate): boolean {
  const { loaded, deployed, matched } = candidate;
  // Placeholders show what the tool does to the file.
  const ofPipeline = (deployed ?? matched)?.rewrite;
  const isFilledIn = isNamedTemplate(candidate) || (ofPipeline && findTemplates(loaded).length > 0);
  const rewrite = isFilledIn ? 'variables' : ofPipeline;
  if (!rewrite) return false;

  // What the parser makes of the rest of a broken file shows nothing.
  const usesEnvsubst = ofPipeline === 'variables' && findTemplates(loaded).length === 0;
  const broken = loaded.problems.filter(({ kind }) => kind === 'syntax');
  if (usesEnvsubst && broken.length > 0) return broken.some(mayComeFromVariable);

  const { services, networks, volumes, secrets, configs } = loaded.config;
  const keys = [services, networks, volumes, secrets, configs].flatMap((section) => Object.keys(section));
  if (keys.some((key) => key.includes('$'))) return true;

  // Filling in variables mends no unknown key and adds no declaration.
  const mendable = loaded.problems.filter(({ schema }) => schema?.kind !== 'unknown');
  if (rewrite === 'variables') return usesEnvsubst ? mendable.some(mayComeFromVariable) : mendable.length > 0;
  return beforeDeploy(loaded).refusal !== undefined || findGaps(candidate).length > 0;
}

export const unreadTemplate = say(
  'another tool changes the file before Docker reads it; pipe the result into "swarmscope check -"',
);

export const leaveTemplateOut = (path: string): LeftOut => ({ path, kind: 'template', reason: unreadTemplate });

/** Returns the candidates that we can't judge, each with its line for the user. `all` has every file of the search. */
export function findUnjudged(
  candidates: readonly Candidate[],
  all: readonly Candidate[],
  uses: FileUses,
): Map<Candidate, LeftOut> {
  const parts = findParts(
    candidates.filter(({ deployed }) => !deployed),
    all,
    uses.parts,
  );

  const unjudged = new Map<Candidate, LeftOut>();
  for (const candidate of candidates) {
    const { path, loaded, deployed } = candidate;
    const suspect = (reason: Message) => unjudged.set(candidate, { path, kind: 'suspected', reason });

    if (isUnreadTemplate(loaded) || needsRewrite(candidate))
      unjudged.set(candidate, { ...leaveTemplateOut(path), isDeployed: deployed !== undefined });
    else if (!deployed && (looksLikeCompose(candidate, uses) || isAmongComposeFiles(candidate, all)))
      suspect(say('the file seems to be for docker compose; to include it, name it or list it in swarmscope.yml'));
    else if (parts.has(candidate))
      suspect(
        say('the file seems to be a part of a larger stack; to include it, list that stack’s files in swarmscope.yml'),
      );
  }
  return unjudged;
}

function weighEvidence(candidate: Candidate, isUnsure: boolean): StackEvidence {
  const { deployed, matched, loaded } = candidate;
  const command = deployed ?? matched;
  const isVerbatim = (deployed?.isVerbatim ?? false) && !isNamedTemplate(candidate);
  const isTemplate = isNamedTemplate(candidate) || (!isVerbatim && findTemplates(loaded).length > 0);

  return {
    level: isUnsure ? 'guessed' : 'read',
    source: command ? 'command' : 'contents',
    file: command?.script,
    isVerbatim,
    isRewritten: command?.rewrite === 'anything' || isTemplate,
    ...((command?.isOwn || command?.options) && { isOwnDeployment: command.isOwn === true }),
    ...(command?.loadsDotEnv && { loadsDotEnv: true }),
  };
}

export const toProjectStack = (candidate: Candidate, name: string, isUnsure: boolean): ProjectStack => ({
  name,
  isNameGuessed: name !== (candidate.deployed ?? candidate.matched)?.name,
  evidence: weighEvidence(candidate, isUnsure),
  prunes: (candidate.deployed ?? candidate.matched)?.prunes,
  scriptOptions: (candidate.deployed ?? candidate.matched)?.options,
  files: candidate.files,
  variables: [],
});
