import type { Hide } from '../../../../formats/credentials';
import { bytesOf } from '../../../../formats/octets';
import { percentDecoded } from '../../../../formats/percent';
import { toBase64 } from '../../../runtime/base64';
import { swarmKeys } from './own-keys';
import { withoutPrivateKeys } from './private-keys';

/** Default passwords that are also common words in commands, paths and programs. */
const commonPasswords =
  /^(?:admin|default|docker|example|false|guest|mariadb|mongo|mysql|none|null|pass|passwd|password|postgres|redis|root|secret|test|token|true|user)$/i;

/** Matches the end of an option or variable that is followed by a password. */
const passwordPrefix = /(?:(?:^|\s)-p|--[\w-]*pass(?:word)?[= ]|(?:PASS(?:WORD)?|_PWD)=)["']?$/;

/**
 * Matches strings that are too unusual to be a state name, an address or a path. Join tokens and unlock keys have a
 * rule of their own.
 */
const rare = /^(?!SWM(?:TKN|KEY)-|\d{4}-\d\d-)(?=.*[a-zA-Z]{2})(?=.+[^a-z./:_ -]).{8}/s;

/** Secrets longer than this are left out of the regular expression, whose size is limited. */
const longest = 200;

/**
 * The placeholder for a secret above this many bytes keeps the secret's size, so that the engine's size limit still
 * applies.
 */
const large = 100_000;

/**
 * Maps a journal's secrets to placeholders. Equal secrets get equal placeholders, so that a client can still log in to
 * its server. A first pass over the journal collects the secrets. After `close`, `within` replaces them in other texts.
 */
export class Redactor {
  readonly #standIns = new Map<string, string>();
  readonly #names = new Set<string>();
  #count = 0;
  #short: RegExp | undefined;
  #long: readonly string[] = [];

  /**
   * `ownKeys` are the swarm's join tokens and unlock keys. They stay, because the shared swarm needs them.
   * `privateTexts` are the contents of the files that must not be shared.
   */
  constructor(
    private readonly ownKeys: ReadonlySet<string> = new Set(),
    readonly privateTexts: ReadonlySet<string> = new Set(),
  ) {}

  /** Returns the placeholder for a secret, and keeps the surrounding white space. */
  secret(text: string): string {
    const secret = text.trim();
    // A secret that is already a placeholder, from an earlier sharing, stays unchanged.
    const [earlier, number = 0] = /^left-out-(\d{1,9})-*$/.exec(secret) ?? [];
    this.#count = Math.max(this.#count, Number(number));
    if (secret === '' || earlier) return text;
    let standIn = this.#standIns.get(secret);
    if (standIn === undefined) {
      const bytes = bytesOf(secret);
      standIn = `left-out-${++this.#count}`.padEnd(bytes.length > large ? bytes.length : 0, '-');
      const inUrl = encodeURIComponent(new TextDecoder().decode(bytes));
      for (const form of [secret, JSON.stringify(secret).slice(1, -1), inUrl]) this.#standIns.set(form, standIn);
      for (const form of [text, secret, `${secret}\n`])
        this.#standIns.set(toBase64(bytesOf(form)), toBase64(bytesOf(form.replace(secret, standIn))));
    }
    return text.replace(secret, standIn);
  }

  /** Replaces a credential with a placeholder. */
  readonly hide: Hide = (credential, isInUrl) =>
    this.ownKeys.has(credential) ? credential : this.secret(isInUrl ? percentDecoded(credential) : credential);

  /**
   * Registers a name that must stay intact even if it contains a password, because the swarm would break without it.
   */
  name(text: string): void {
    if (this.#names.has(text)) return;
    for (const word of [text, ...text.split(/[^\w-]/), ...text.split(/[\W_]/)]) this.#names.add(word);
  }

  close(): void {
    const all = [...this.#standIns.keys()].sort((a, b) => b.length - a.length);
    const short = all.filter(({ length }) => length <= longest).map(RegExp.escape);
    this.#long = all.filter(({ length }) => length > longest);
    if (short.length > 0) this.#short = new RegExp(short.join('|'), 'g');
  }

  /**
   * Replaces the known secrets in a text. A plain word is replaced only in free text, such as a command. `before` is
   * the preceding text.
   */
  within(original: string, isFree = true, before = ''): string {
    const isBinary = original.includes('\0');
    const given = (isFree ? withoutPrivateKeys(original) : original).replace(swarmKeys, (key) => {
      if (this.ownKeys.has(key)) return key;
      return isBinary ? 'x'.repeat(key.length) : this.secret(key);
    });
    if (this.#long.length === 0 && !this.#short) return given;

    const standIn = (secret: string) => (isBinary ? 'x'.repeat(bytesOf(secret).length) : this.#standIns.get(secret)!);
    const text = this.#long.reduce((rest, secret) => rest.replaceAll(secret, standIn), given);
    if (!this.#short) return text;
    return text.replace(this.#short, (secret, at: number) => {
      const isName = secret.length < 4 || commonPasswords.test(secret) || this.#names.has(secret);
      if (!isName && rare.test(secret)) return standIn(secret);
      if (!isFree || /\w/.test(text[at + secret.length] ?? '')) return secret;
      const start = at === 0 ? `${before} ` : text.slice(Math.max(0, at - 40), at);
      return passwordPrefix.test(start) || (!isName && !/(?<!\\)\w$/.test(start)) ? standIn(secret) : secret;
    });
  }
}
