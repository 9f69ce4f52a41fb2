// Decides how sure we are that the files of a search are a stack.
import type { Candidate } from './candidates';
import type { ProjectStack, StackEvidence } from './types';

function weighEvidence({ deployed, isForSwarm }: Candidate): StackEvidence {
  if (deployed) return { level: 'read', source: 'command', file: deployed.script };
  return { level: isForSwarm ? 'read' : 'guessed', source: 'contents' };
}

export const toProjectStack = (candidate: Candidate, name: string): ProjectStack => ({
  name,
  isNameGuessed: name !== candidate.deployed?.name,
  evidence: weighEvidence(candidate),
  files: candidate.files,
  variables: [],
});
