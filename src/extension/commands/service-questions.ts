import type { NetworkResource, ServiceSpec } from '../../api';
import { withContainer } from '../../api/spec-edits';
import { shownText } from '../../formats/credentials';
import { isEncrypted } from '../../observation/observation';
import { checkServiceName } from '../../views/model/forms/checks';
import { commonNetwork } from '../../views/model/forms/new-service';
import type { Setting, SettingGroup } from '../../views/model/forms/service-settings';
import { allSettings, applyForm, mainSettings, serviceContainerSpec } from '../../views/model/forms/service-settings';
import type { Mode } from '../../views/model/forms/spec';
import { emptyService, isGlobal, replaceNetworks, replicas, withMode } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import { subnetOf } from '../../views/model/rows/network-rows';
import { joinDescription } from '../../views/model/rows/rows';
import { networkName } from '../../views/model/rows/service-rows';
import type { App } from '../app';
import { chainCommands, dockerCommand, shownValue } from '../forms/docker-command';
import { listQuestion } from '../forms/list-question';
import { formPlace } from '../forms/place';
import type { Choice } from '../forms/service-choices';
import { checkSetting, choiceItems, predictEngineError } from '../forms/service-choices';
import { createCommand } from '../forms/service-command';
import { serviceLists } from '../forms/service-lists';
import { typedServices } from '../forms/typed-service';
import { variableQuestions } from '../forms/variable-questions';
import type { MenuQuestion, PickItem, TypeQuestion, WizardQuestion } from '../wizard/wizard';

type Question = WizardQuestion<ServiceSpec>;

interface Row {
  readonly key: string;
  readonly group: SettingGroup;
  readonly question: Question;
  readonly read: (spec: ServiceSpec) => string;
  readonly choices?: readonly string[] | undefined;
  readonly keywords?: (() => string) | undefined;
}

/** Returns a setting's value with its other choices, so that typing one of them, such as `dnsrr`, finds the setting. */
function describeRow({ read, choices = [], keywords }: Row, spec: ServiceSpec): string {
  const value = read(spec);
  const others = choices.filter((choice) => choice !== value);
  return joinDescription(others.length > 0 ? t('{0} (or {1})', value, others.join(', ')) : value, keywords?.());
}

const groupTitles = (): Readonly<Record<SettingGroup, string>> => ({
  service: t('Service'),
  network: t('Network'),
  data: t('Variables and files'),
  health: t('Health check'),
  placement: t('Placement and resources'),
  update: t('Update'),
  restart: t('Restart'),
});

function nameRow(app: App): Row {
  const names = app.model.objects.services.values().map((service) => service.Spec.Name);
  const question: Question = {
    kind: 'input',
    title: t('Name'),
    prompt: t('Other services find the service by this name. Leave it empty to let the engine choose one.'),
    placeholder: 'web',
    value: (spec) => spec.Name,
    check: checkServiceName(names),
    write: (Name, spec) => ({ ...spec, Name }),
    blame: /name (must|conflicts)/,
  };
  return { key: 'name', group: 'service', question, read: (spec) => spec.Name };
}

const modeRow = (): Row => {
  const mode = (spec: ServiceSpec): Mode => (isGlobal(spec) ? 'global' : 'replicated');
  const question: Question = {
    kind: 'pick',
    title: t('Mode'),
    prompt: t('How many tasks run, and on which nodes'),
    items: () => [
      {
        label: 'replicated',
        value: 'replicated',
        detail: t('Runs the number of replicas that you set, spread over the nodes'),
      },
      { label: 'global', value: 'global', detail: t('One task on every node') },
    ],
    value: (spec) => [mode(spec)],
    write: ([chosen], spec) => withMode(spec, (chosen ?? 'replicated') as Mode),
  };
  return { key: 'mode', group: 'service', question, read: mode, choices: ['replicated', 'global'] };
};

/** Returns the swarm's networks except ingress, which services can't name (ALLOC-35). */
function serviceNetworks(app: App): NetworkResource[] {
  return app.model.objects.networks.values().filter((network) => network.Scope === 'swarm' && !network.Ingress);
}

function networksRow(app: App): Row {
  const question: Question = {
    kind: 'pick',
    many: true,
    title: t('Networks'),
    prompt: t('Services on the same network find each other by name'),
    when: () => serviceNetworks(app).length > 0,
    items: () =>
      serviceNetworks(app).map((network) => ({
        label: network.Name,
        value: network.Id,
        description: [subnetOf(network), isEncrypted(network) && t('encrypted')].filter(Boolean).join(' · '),
      })),
    value: (spec) => (spec.TaskTemplate.Networks ?? []).map((network) => network.Target ?? ''),
    write: (values, spec) => replaceNetworks(spec, values),
    blame: /network/,
  };
  return { key: 'networks', group: 'network', question, read: (spec) => networkNames(app, spec) };
}

function networkNames(app: App, spec: ServiceSpec): string {
  return (spec.TaskTemplate.Networks ?? []).map(({ Target = '' }) => networkName(app.model, Target)).join(', ');
}

/** Hides an image's digest: if the user changed only the tag, the digest would still select the old image. */
export const withoutDigest = (image: string): string => image.replace(/(:[^/@]+)@.*/, '$1');

function settingQuestion(setting: Setting): Question {
  const common = {
    title: setting.title(),
    prompt: setting.prompt(),
    ...(setting.appliesTo && { when: setting.appliesTo }),
    ...(setting.blame && { blame: setting.blame }),
  };
  const { choices } = setting;
  if (choices) {
    return {
      ...common,
      kind: 'pick',
      items: () => choices.map((choice) => ({ label: choice, value: choice })),
      value: (spec) => [setting.read(spec)],
      check: ([value], spec) => setting.check(value ?? '', spec),
      write: ([value], spec) => setting.write(value ?? '', spec),
    };
  }
  const value = (spec: ServiceSpec) =>
    setting.key === 'image' ? withoutDigest(setting.read(spec)) : setting.read(spec);
  return { ...common, kind: 'input', value, check: setting.check, write: setting.write };
}

/** Returns the menu of grouped settings with their current values. Its first row finishes the form. */
export function settingsMenu(
  app: App,
  done: (spec: ServiceSpec) => PickItem,
  extra: readonly Row[] = [],
): MenuQuestion<ServiceSpec> {
  const titles = groupTitles();
  const lists = serviceLists(app.model.data, formPlace(app).folder);
  void app.model.data.read();
  const rows: Row[] = [
    ...extra,
    ...allSettings
      .filter(({ key }) => !(key in lists))
      .map((setting): Row => {
        const { key, group, read, choices, keywords } = setting;
        const check: Setting['check'] = (text, spec) =>
          checkSetting(setting, text, spec, app.model.objects.services.values());
        return {
          key,
          group,
          choices,
          keywords,
          read: (spec) => shownText(read(spec)),
          question: settingQuestion({ ...setting, check }),
        };
      }),
    ...Object.entries(lists).map(
      ([key, list]): Row => ({
        key,
        group: key === 'labels' ? 'service' : 'data',
        read: (spec) =>
          list
            .read(spec)
            .map((entry) => shownValue(list.flag, entry))
            .join(' · '),
        question: { ...listQuestion(list), blame: new RegExp(`\\b${list.flag}`) },
      }),
    ),
    networksRow(app),
  ];
  const order = Object.keys(titles);
  rows.sort((a, b) => order.indexOf(a.group) - order.indexOf(b.group));
  return {
    kind: 'menu',
    title: '',
    prompt: t('Press Enter to finish, or choose a setting to change'),
    items: (spec) => [
      done(spec),
      ...rows
        .filter(({ question }) => question.when?.(spec) !== false)
        .map((row) => ({
          label: row.question.title,
          value: row.key,
          description: describeRow(row, spec),
          icon: 'edit',
          group: titles[row.group],
        })),
    ],
    choose: (value) => rows.filter(({ key }) => key === value).map(({ question }) => question),
    blamed: (refusal) => rows.find(({ question }) => question.blame?.test(refusal))?.key,
  };
}

/** Summarizes a spec, such as `nginx:latest · 3 replicas · network shop · 8080:80/tcp`. */
function summary(app: App, spec: ServiceSpec): string {
  const count = replicas(spec);
  const networks = networkNames(app, spec);
  return [
    mainSettings.image.read(spec),
    count === undefined ? t('one task on every node') : count === 1 ? t('1 replica') : t('{0} replicas', count),
    networks ? t('network {0}', networks) : t('no network: other services can’t find this service'),
    mainSettings.publish.read(spec),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** Returns the spec with the fields of a program's call applied. Rejects if a field is invalid. */
export async function withFields(
  app: App,
  spec: ServiceSpec,
  form: Readonly<Record<string, unknown>>,
): Promise<ServiceSpec> {
  const keys = (['secrets', 'configs', 'mounts'] as const).filter((key) => form[key] !== undefined);
  if (keys.length > 0) await app.model.data.read();
  const lists = serviceLists(app.model.data, formPlace(app).folder);
  return keys.reduce((made, key) => lists[key].write([form[key]].flat().map(String), made), applyForm(spec, form));
}

const withImageOrPlaceholder = (spec: ServiceSpec): ServiceSpec =>
  withContainer(spec, { Image: serviceContainerSpec(spec).Image || 'IMAGE' });

/** Returns the questions of *Create Service*. A name and an image suffice; *More…* opens all other settings. */
export function createQuestions(app: App) {
  const { services } = app.model.objects;
  const network = commonNetwork(serviceNetworks(app), services.values());
  const networkHint = (spec: ServiceSpec): string => {
    const names = networkNames(app, spec);
    if (names) return t('The service joins the network {0}, where other services find it by its name.', names);
    return network
      ? t('The service joins no network, so other services won’t find it by its name.')
      : t('The swarm has no network yet, so other services won’t find the new service by its name.');
  };
  let accepted: (Choice & { readonly text: string }) | undefined;
  /**
   * The flags that the user had typed before opening the settings menu, as a JSON service spec without name and image.
   */
  let flags: string | undefined;
  let missing: readonly string[] = [];
  /** Returns the networks that the user typed and that must be created before the service. */
  const newNetworks = ({ TaskTemplate }: ServiceSpec) =>
    missing.filter(
      (name) =>
        TaskTemplate.Networks?.some(({ Target }) => Target === name) &&
        !serviceNetworks(app).some(({ Name }) => Name === name),
    );
  const flagsOf = (spec: ServiceSpec) => JSON.stringify(withContainer({ ...spec, Name: '' }, { Image: '', Args: [] }));
  const first: TypeQuestion<ServiceSpec> = {
    kind: 'type',
    title: '',
    prompt: '',
    placeholder: t(
      'Type a service name and choose an image, as in "web nginx --replicas 3". A known image or a docker service create command works too.',
    ),
    value: () => accepted?.text ?? '',
    async items(text) {
      const choices = await typedServices(text, formPlace(app), services.values(), network?.Id);
      return choiceItems(choices, networkHint);
    },
    check(text, picked) {
      const choice: Choice = JSON.parse(picked);
      accepted = { ...choice, text };
      if (flagsOf(choice.spec) !== flags) flags = undefined;
      return predictEngineError(choice, services.values());
    },
    write(_text, picked, before) {
      const { spec, missingNetworks }: Choice = JSON.parse(picked);
      missing = missingNetworks;
      if (flagsOf(spec) !== flags) return spec;
      // Keep the settings when the user goes back to change the name or image.
      const { Image, Args } = serviceContainerSpec(spec);
      return withContainer({ ...before, Name: spec.Name }, { Image, ...(Args && { Args }) });
    },
  };
  const done = (spec: ServiceSpec) => ({
    label: t('Create {0}', spec.Name || t('the service')),
    detail: summary(app, spec),
    value: 'done',
    icon: 'check',
  });
  const settings = settingsMenu(app, done, [nameRow(app), modeRow()]);
  const menu: Question = {
    ...settings,
    when: () => accepted?.wantsMore === true,
    // Every refusal leads here, and not to a variable that was asked later.
    blame: /^/,
    choose(value, spec) {
      flags = accepted && flagsOf(accepted.spec);
      return settings.choose(value, spec);
    },
  };
  return {
    state: emptyService(),
    questions: [first, menu, ...variableQuestions()],
    command: (spec: ServiceSpec) =>
      chainCommands([
        ...newNetworks(spec).map((name) => dockerCommand('network create', [['driver', 'overlay']], name)),
        createCommand(withImageOrPlaceholder(spec), (id) => networkName(app.model, id)),
      ]),
    newNetworks,
    resolvesImage: () => accepted?.resolvesImage !== false,
  };
}
