import { checkNetworkName, checkNetworkPools, suggestSubnet } from '../../views/model/forms/checks';
import type { NetworkForm } from '../../views/model/forms/spec';
import { networkRequest } from '../../views/model/forms/spec';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { Flag } from '../forms/docker-command';
import { dockerCommand } from '../forms/docker-command';
import type { TypedNetwork } from '../forms/typed-network';
import { readTypedNetwork } from '../forms/typed-network';
import { endCommand, showsSteps } from '../ui/ending';
import { quickInput } from '../wizard/quick-input';
import type { WizardQuestion } from '../wizard/wizard';
import { runWizard } from '../wizard/wizard';
import type { CommandInput } from './command';
import { formTitle } from './command';
import { sendWrite } from './confirm-write';

interface Answers extends NetworkForm {
  /** True if the user wants the questions after the name. */
  readonly wantsMore?: boolean;
  /** Set if the user has typed flags, which replace those questions. */
  readonly typed?: TypedNetwork | undefined;
}

type Created = { readonly Id: string; readonly Warning: string };

/**
 * Runs `docker network create`. Shows a wizard, or takes `{ name, driver, subnet, gateway, encrypted, attachable,
 * internal }`.
 */
export async function createNetwork(app: App, input: CommandInput): Promise<Created | undefined> {
  const client = app.session.clientForCommand();
  const create = (form: Answers) =>
    sendWrite(
      app,
      client,
      input.asking(t('Create {0}?', form.name), t('Create')),
      ({ networks }) => networks.create(form.typed?.request ?? networkRequest(form)),
      (_, sent) => {
        if (!input.form) endCommand(app, { text: t('Network {0} created.', form.name), isTrue: showsSteps(sent) });
      },
    );
  if (input.form) return create({ ...input.form, name: input.text('name') ?? '', typed: undefined });
  return runWizard(quickInput, {
    title: formTitle(app, t('Create Network')),
    command,
    questions: [nameQuestion(app), ...furtherQuestions(app).map(onRequest)],
    state: { name: '', driver: 'overlay' } as Answers,
    finish: create,
  });
}

function command({ name, driver, subnet, gateway, encrypted, attachable, internal, typed }: Answers) {
  if (typed) return typed.command;

  const flags = Object.entries({ driver, subnet, gateway, opt: encrypted && 'encrypted', attachable, internal });
  return dockerCommand(
    'network create',
    flags.flatMap(([flag, value]): Flag[] => (value ? [[flag, value]] : [])),
    name || 'NAME',
  );
}

function nameQuestion(app: App): WizardQuestion<Answers> {
  const networks = app.model.objects.networks.values();
  const names = networks.map((network) => network.Name);
  const typedByText = new Map<string, TypedNetwork | undefined>();
  const nameIn = (text: string) => typedByText.get(text.trim())?.request.Name ?? text.trim();

  return {
    kind: 'type',
    title: t('Name'),
    prompt: t('Name of the network, and any flags such as --internal'),
    placeholder: 'collabnet',
    value: (form) => form.typed?.text ?? form.name,
    async items(text) {
      const typed = await readTypedNetwork(text.trim(), networks);
      typedByText.set(text.trim(), typed);
      if (typed) return [{ label: t('Create the network {0}', typed.request.Name), value: 'create', icon: 'check' }];

      const more = t('driver, subnet, encryption, attachable, internal');
      return [
        { label: t('Create an overlay network'), value: 'create', icon: 'check' },
        { label: t('More…'), value: 'more', icon: 'settings-gear', description: more },
      ];
    },
    check: (text) => checkNetworkName(names)(nameIn(text)),
    write: (text, picked, form) =>
      picked === 'more'
        ? { ...form, name: text.trim(), wantsMore: true, typed: undefined }
        : { name: nameIn(text), driver: 'overlay', typed: typedByText.get(text.trim()) },
    blame: /name|already exists/,
  };
}

const onRequest = (question: WizardQuestion<Answers>): WizardQuestion<Answers> => ({
  ...question,
  when: (form) => form.wantsMore === true && question.when?.(form) !== false,
});

function furtherQuestions(app: App): WizardQuestion<Answers>[] {
  const networks = app.model.objects.networks.values();
  return [
    {
      kind: 'pick',
      title: t('Driver'),
      prompt: t('Driver that connects the containers'),
      items: () => [
        {
          label: 'overlay',
          value: 'overlay',
          detail: t('The network spans all nodes of the swarm, so services can use it'),
        },
        {
          label: 'bridge',
          value: 'bridge',
          detail: t('The network exists on one node only, so services can’t use it'),
        },
      ],
      value: (form) => [form.driver ?? 'overlay'],
      write: ([driver], form) => ({ ...form, driver: driver ?? 'overlay' }),
    },
    {
      kind: 'input',
      title: t('Subnet'),
      prompt: t('Addresses of the network, such as 10.0.3.0/24. Leave it empty to let the engine choose.'),
      placeholder: '10.0.3.0/24',
      value: (form) => form.subnet ?? '',
      check: (subnet, form) => checkNetworkPools(networkRequest({ ...form, subnet, gateway: '' }), networks),
      correct(text) {
        const meant = suggestSubnet(text);
        const why = /\/\d/.test(text)
          ? t('Write the subnet with its network address, which is the first address of the range.')
          : t('A subnet needs a prefix length.');
        return meant === undefined ? undefined : { text: meant, why };
      },
      write: (subnet, form) => ({ ...form, subnet }),
      blame: /subnet|pool|CIDR|IPAM|ipam/i,
    },
    {
      kind: 'input',
      title: t('Gateway'),
      prompt: t('Address of the gateway in the subnet. Leave it empty to use the subnet’s first address.'),
      when: (form) => !!form.subnet,
      value: (form) => form.gateway ?? '',
      check: (gateway, form) => checkNetworkPools(networkRequest({ ...form, gateway }), networks),
      write: (gateway, form) => ({ ...form, gateway }),
      blame: /gateway/i,
    },
    {
      kind: 'pick',
      many: true,
      title: t('Options'),
      prompt: t('Options of the network; most networks need none'),
      items: (form) => [
        ...(form.driver === 'overlay'
          ? [{ label: t('Encrypted'), value: 'encrypted', detail: t('Encrypts the traffic between the nodes') }]
          : []),
        { label: t('Attachable'), value: 'attachable', detail: t('Lets standalone containers join the network') },
        { label: t('Internal'), value: 'internal', detail: t('Cuts the network off from the outside world') },
      ],
      value: (form) => (['encrypted', 'attachable', 'internal'] as const).filter((option) => form[option]),
      write: (values, form) => ({
        ...form,
        encrypted: values.includes('encrypted'),
        attachable: values.includes('attachable'),
        internal: values.includes('internal'),
      }),
    },
  ];
}
