import type { Request } from './certificates';
import { isSignedBy, makeRequest } from './certificates';
import type { Configuration, Section } from './configuration';
import { readConfiguration } from './configuration';
import type { Der } from './der';
import { sequence, set, toPem } from './der';
import type { Context } from './extensions';
import { makeExtensions, mergeExtensions } from './extensions';
import { requestedKeyShape } from './key-commands';
import type { Key } from './keys';
import { makeKey } from './keys';
import { isNameAttribute, namePart, nameText, parseSubject } from './names';
import { certificateText, modulusText, requestText } from './text';
import type { Command, Work } from './work';
import { digestNames } from './work';
import { issue, requestOf } from './x509';

const introduction = `You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----
`;

/** Implements `openssl req`, which creates a signing request or a certificate, or prints a request. */
class Requesting {
  /** The PEM text of the newly generated key, once it has been written. */
  #pem = '';

  constructor(
    private readonly work: Work,
    private readonly configuration: Configuration,
  ) {}

  #setting(name: string): string | undefined {
    return this.configuration.get('req')?.get(name) ?? this.configuration.get('default')?.get(name);
  }

  #section(setting: string): Section {
    return this.configuration.get(this.#setting(setting) ?? '') ?? new Map();
  }

  /** Returns the key that `-key` names, or generates a new one and writes it out. */
  async #key(): Promise<Key> {
    const { work } = this;
    const { options } = work;
    if (options.has('key')) return work.key(options.value('key'));
    const shape = await requestedKeyShape(
      work,
      options.value('newkey') ?? 'rsa',
      Number(this.#setting('default_bits') ?? 2_048),
    );
    const key = await work.here(makeKey(shape));
    const isOpen =
      options.has('nodes', 'noenc') || (this.#setting('encrypt_rsa_key') ?? this.#setting('encrypt_key')) === 'no';
    this.#pem = isOpen
      ? toPem('PRIVATE KEY', key.secret)
      : toPem(...(await work.lock(key.secret, this.#setting('output_password'))));
    await work.write(options.value('keyout') ?? this.#setting('default_keyfile'), this.#pem, true);
    work.say('-----\n');
    return key;
  }

  /**
   * Asks the questions of a configuration section and returns the answers. Without input, each answer is the default.
   */
  async #answers(section: Section): Promise<[part: string, text: string][]> {
    const { work } = this;
    const answers: [string, string][] = [];
    for (const [name, question] of section) {
      if (/_(min|max|default|value)$/.test(name)) continue;
      const usual = section.get(`${name}_default`) ?? '';
      if (!work.options.has('batch')) work.say(`${question} [${usual}]:`);
      const typed = section.get(`${name}_value`) ?? (work.options.has('batch') ? '' : await work.line());
      if (typed !== '.' && (typed || usual)) answers.push([name, typed || usual]);
    }
    return answers;
  }

  async #subject(isCertificate: boolean): Promise<Der> {
    const { work } = this;
    const { options } = work;
    const isUtf8 = options.has('utf8') || this.#setting('utf8') === 'yes';
    if (options.has('subj')) return parseSubject(options.value('subj')!, isUtf8, (text) => work.say(text));
    const isAsking = this.#setting('prompt') !== 'no';
    const isLoud = isAsking && !options.has('batch');
    const section = this.#section('distinguished_name');
    if (isLoud) work.say(introduction);
    const fields = (isAsking ? await this.#answers(section) : [...section]).map(
      ([name, text]) => [name.replace(/^[^.,:]*[.,:]/, ''), text] as const,
    );
    const unknown = fields.find(([name]) => !isNameAttribute(name));
    if (unknown && !isAsking) work.fail(`Error making certificate request\ninvalid field name: ${unknown[0]}`);
    if (fields.length === 0) work.fail('Error: No objects specified in config file\nError making certificate request');
    if (isLoud && !isCertificate && this.#section('attributes').size > 0) {
      work.say("\nPlease enter the following 'extra' attributes\nto be sent with your certificate request\n");
      await this.#answers(this.#section('attributes'));
    }
    return sequence(
      ...fields.flatMap(([name, text]) => (isNameAttribute(name) ? [set(namePart(name, text, isUtf8))] : [])),
    );
  }

  async run(): Promise<void> {
    const { work, configuration } = this;
    const { options, process } = work;
    const isCertificate = options.has('x509', 'CA');
    const isNew = options.has('new', 'newkey') || (isCertificate && !options.has('in'));
    if (options.has('days') && !isCertificate) work.say('Ignoring -days without -x509; not generating a certificate\n');
    const kind = isCertificate ? 'x509' : 'request';
    const named =
      options.value(isCertificate ? 'extensions' : 'reqexts') ??
      this.#setting(isCertificate ? 'x509_extensions' : 'req_extensions');
    const failure = `Error checking ${kind} extension section ${named}`;
    const section = named === undefined ? [] : (configuration.get(named) ?? work.fail(failure));
    const addFailure = `Error checking ${kind} extensions defined via -addext`;
    const added = readConfiguration(options.values('addext').join('\n'), process.env, () => addFailure);
    const extensions = (context: Omit<Context, 'configuration'>) =>
      mergeExtensions(
        makeExtensions(section, { ...context, configuration }, failure),
        makeExtensions(added.get('default')!, { ...context, configuration }, addFailure),
      );
    const digest = work.digest ?? this.#setting('default_md')?.toLowerCase().replace('default', 'sha256') ?? 'sha256';
    const key = isNew || options.has('key') ? await this.#key() : undefined;
    let made: Request = isNew
      ? await work.here(
          makeRequest(await this.#subject(isCertificate), key!, isCertificate ? [] : extensions(key!), digest),
        )
      : await requestOf(work, 'Unable to load X509 request');
    if (options.has('verify')) {
      const isGood = await work.here(isSignedBy(made, made.publicKey));
      work.say(`Certificate request self-signature verify ${isGood ? 'OK' : 'failure'}\n`);
    }
    const style = options.value('nameopt');
    let text = options.has('pubkey') ? toPem('PUBLIC KEY', made.publicKey) : '';
    if (isCertificate) {
      if (!isNew && !options.has('copy_extensions'))
        work.say('Warning: No -copy_extensions given; ignoring any extensions in the request\n');
      const certificate = await issue(work, made, key, digest, extensions);
      if (options.has('text')) text += certificateText(certificate, style);
      made = certificate;
    } else if (options.has('text')) text += requestText(made, style);
    if (options.has('subject')) text += `subject=${nameText(made.subject, style)}\n`;
    if (options.has('modulus')) text += modulusText(made.publicKey);
    // `-out` and `-keyout` may name the same file, which then gets both the key and the certificate.
    const isBoth = options.has('out') && options.value('out') === options.value('keyout');
    await work.put((isBoth ? this.#pem : '') + text, isCertificate ? 'CERTIFICATE' : 'CERTIFICATE REQUEST', made.bytes);
  }
}

export const req: Command = [
  'new newkey= pkeyopt= key= keyout= keyform= nodes noenc passin= passout= in= inform= out= outform= config= subj= utf8 batch ' +
    'x509 CA= CAkey= days= set_serial= extensions= reqexts= addext= copy_extensions= verify text subject modulus pubkey noout nameopt= rand= ' +
    digestNames.join(' '),
  async (work) => {
    const configuration = await work.configuration(work.options.value('config') ?? work.process.env.OPENSSL_CONF);
    await new Requesting(work, configuration).run();
  },
];
