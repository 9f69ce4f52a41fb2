import type { ServiceSpec } from '../../api';
import { withContainer } from '../../api/spec-edits';
import { withoutDigest } from '../../stack/change/specs';
import { serviceContainerSpec } from '../../views/model/forms/service-settings';
import { t } from '../../views/model/l10n';
import { isRequirementMet, listRequirements, usualVariable } from '../../views/model/required-variables';
import type { WizardQuestion } from '../wizard/wizard';
import { keyOfPair, shownValue } from './docker-command';

/** A wizard has a fixed list of questions. No image of the catalogue requires more variables than this. */
export const mostRequiredVariables = 3;

/** Returns the questions for the variables without which a known image doesn't start. */
export const variableQuestions = (): WizardQuestion<ServiceSpec>[] =>
  Array.from({ length: mostRequiredVariables }, (_, index) => variableQuestion(index));

function variableQuestion(index: number): WizardQuestion<ServiceSpec> {
  const requirementOf = (spec: ServiceSpec) => listRequirements(serviceContainerSpec(spec))[index];
  const variableOf = (spec: ServiceSpec) => {
    const requirement = requirementOf(spec);
    return requirement ? usualVariable(requirement) : { name: '', value: undefined };
  };
  const isMissing = (spec: ServiceSpec) => {
    const requirement = requirementOf(spec);
    return requirement !== undefined && !isRequirementMet(requirement, serviceContainerSpec(spec));
  };
  const mayHaveData = (spec: ServiceSpec) => Boolean(serviceContainerSpec(spec).Mounts?.length);

  const withValue = (text: string, spec: ServiceSpec) => {
    const { name } = variableOf(spec);
    const others = (serviceContainerSpec(spec).Env ?? []).filter((entry) => keyOfPair(entry) !== name);
    return withContainer(spec, { Env: text === '' ? others : [...others, `${name}=${text}`] });
  };

  const prompt = (spec: ServiceSpec) => {
    const { name, value } = variableOf(spec);
    const image = withoutDigest(serviceContainerSpec(spec).Image ?? '');
    if (value !== undefined)
      return t('{0} starts only if the variable {1} is {2}. Type that to agree.', image, name, value);

    return mayHaveData(spec)
      ? t('{0} needs the variable {1} for its first start. Leave it empty if the volume already has data.', image, name)
      : t('{0} doesn’t start without the variable {1}. Enter its value.', image, name);
  };

  /** An answered question stays in the wizard, so that the user can go back to it. */
  let answer: string | undefined;
  const answerFor = (spec: ServiceSpec) =>
    serviceContainerSpec(spec).Env?.includes(`${variableOf(spec).name}=${answer}`) ? answer : undefined;

  return {
    kind: 'input',
    title: t('Environment'),
    prompt,
    when: (spec) => isMissing(spec) || answerFor(spec) !== undefined,
    password(spec) {
      const example = `${variableOf(spec).name}=example`;
      return shownValue('env', example) !== example;
    },
    value: (spec) => answerFor(spec) ?? '',
    check(text, spec) {
      const mayStayEmpty = text === '' && mayHaveData(spec) && variableOf(spec).value === undefined;
      return !mayStayEmpty && isMissing(withValue(text, spec)) ? prompt(spec) : undefined;
    },
    write(text, spec) {
      answer = text;
      return withValue(text, spec);
    },
  };
}
