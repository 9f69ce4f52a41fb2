interface JsonScanResult {
  readonly trailing: boolean;
  /** The offset at which the first JSON value ends. */
  readonly end: number;
  readonly message: string;
}

/** Scans JSON as Go's scanner does, up to the first invalid character. */
export function scanJson(text: string, showsEscapes: boolean): JsonScanResult {
  const scanner = new JsonScanner(text, showsEscapes);
  try {
    scanner.value('looking for beginning of value');
    const end = scanner.at;
    scanner.space();
    return { trailing: !scanner.end, end, message: '' };
  } catch (error) {
    return { trailing: false, end: 0, message: (error as Error).message };
  }
}

class JsonScanner {
  #at = 0;
  constructor(
    readonly text: string,
    private readonly showsEscapes: boolean,
  ) {}

  get at(): number {
    return this.#at;
  }

  get end(): boolean {
    return this.#at >= this.text.length;
  }

  space(): void {
    while (/[ \t\r\n]/.test(this.text[this.#at] ?? '')) this.#at++;
  }

  #fail(context: string): never {
    if (this.end) throw new Error('unexpected EOF');
    throw new Error(`invalid character ${quote(this.text[this.#at]!)} ${context}`);
  }

  value(context: string): void {
    this.space();
    const char = this.text[this.#at];
    if (char === '{') this.#object();
    else if (char === '[') this.#array();
    else if (char === '"') this.#string();
    else if (char === 't') this.#word('true');
    else if (char === 'f') this.#word('false');
    else if (char === 'n') this.#word('null');
    else if (char !== undefined && /[-0-9]/.test(char)) this.#number();
    else this.#fail(context);
  }

  #word(word: string): void {
    for (let index = 0; index < word.length; index++, this.#at++) {
      if (this.text[this.#at] !== word[index]) {
        this.#fail(`in literal ${word} (expecting '${word[index]}')`);
      }
    }
  }

  #number(): void {
    const found = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/.exec(this.text.slice(this.#at));
    if (!found) {
      this.#at++;
      this.#fail('in numeric literal');
    }
    this.#at += found[0].length;
  }

  #string(): void {
    this.#at++;
    for (; !this.end; this.#at++) {
      const char = this.text[this.#at]!;
      if (char === '"') {
        this.#at++;
        return;
      }
      if (char < ' ') this.#fail('in string literal');
      if (char !== '\\') continue;
      this.#at++;
      if (/["\\/bfnrtu]/.test(this.text[this.#at] ?? '')) continue;
      if (this.showsEscapes && !this.end)
        throw new Error(`invalid escape sequence \`\\${this.text[this.#at]}\` in string`);
      this.#fail('in string escape code');
    }
    this.#fail('');
  }

  #object(): void {
    this.#at++;
    this.space();
    if (this.text[this.#at] === '}') {
      this.#at++;
      return;
    }
    for (;;) {
      this.space();
      if (this.text[this.#at] !== '"') this.#fail('looking for beginning of object key string');
      this.#string();
      this.space();
      if (this.text[this.#at] !== ':') this.#fail('after object key');
      this.#at++;
      this.value('looking for beginning of value');
      this.space();
      const char = this.text[this.#at];
      if (char !== ',' && char !== '}') this.#fail('after object key:value pair');
      this.#at++;
      if (char === '}') return;
    }
  }

  #array(): void {
    this.#at++;
    this.space();
    if (this.text[this.#at] === ']') {
      this.#at++;
      return;
    }
    for (;;) {
      this.value('looking for beginning of value');
      this.space();
      const char = this.text[this.#at];
      if (char !== ',' && char !== ']') this.#fail('after array element');
      this.#at++;
      if (char === ']') return;
    }
  }
}

function quote(char: string): string {
  if (char === "'") return `'\\''`;
  if (char === '"') return `'"'`;
  return `'${char}'`;
}
