// What *Do It for Me* runs. The reader may have tried the step first, and so have taken the names that it needs.
import type { EngineClient } from '../../../client/engine-client';
import type { LessonStep } from './lesson';

const serviceCreation = /^docker service create\b.*?\s--name[ =]([\w.-]+)/gm;
const serviceRemoval = /^docker service rm (.+)/gm;
const containerCreation = /^(?:ssh \S+ )?docker run\b.*?\s--name[ =]([\w.-]+)/gm;
const containerRemoval = /^(?:ssh \S+ )?docker rm (.+)/gm;
/** The name stands last, or before the options. */
const overlayCreation = /^docker network create\b(?=.*\boverlay\b)(.*)/gm;

/** Returns a step's commands, after those that remove the reader's own attempts at what the step creates. */
export async function solveStep({ commands }: Pick<LessonStep, 'commands'>, client: EngineClient): Promise<string> {
  const lines = commands.replaceAll('\\\n', ' ');
  const wordsOf = (pattern: RegExp) => new Set(lines.matchAll(pattern).flatMap(([, words = '']) => words.split(/\s+/)));
  const newServices = wordsOf(serviceCreation).difference(wordsOf(serviceRemoval));
  const newContainers = wordsOf(containerCreation).difference(wordsOf(containerRemoval));
  const newOverlays = wordsOf(overlayCreation);

  // An engine that can't answer leaves the report to the step's own commands.
  const services = newServices.size > 0 ? await client.services.list().catch(() => []) : [];
  const containers = newContainers.size > 0 ? await client.lab.containers().catch(() => []) : [];
  const networks = newOverlays.size > 0 ? await client.networks.list().catch(() => []) : [];

  return [
    ...services.filter(({ Spec }) => newServices.has(Spec.Name)).map(({ Spec }) => `docker service rm ${Spec.Name}`),
    ...containers
      .filter(({ name }) => newContainers.has(name))
      .map(({ name, node }) => `ssh ${node} docker rm -f ${name}`),
    ...networks
      .filter(({ Name, Driver }) => Driver === 'bridge' && newOverlays.has(Name))
      .map(({ Name }) => `docker network rm ${Name}`),
    commands,
  ].join('\n');
}
