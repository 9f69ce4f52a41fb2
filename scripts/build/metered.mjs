// Instruments a WebAssembly program to count its work. Loops and calls into JavaScript decrement the exported global
// `fuel`, and the program traps when the fuel runs out. Nothing else can stop a long computation inside an interpreter,
// and unlike a timeout, a count gives the same result in a replay.

const sections = { import: 2, global: 6, export: 7, code: 10 };

/** Encodes a number as LEB128. */
const encoded = (number) => (number < 128 ? [number] : [(number & 127) | 128, ...encoded(number >>> 7)]);
const sized = (bytes) => Buffer.concat([Buffer.from(encoded(bytes.length)), bytes]);

class Reader {
  at = 0;

  constructor(bytes) {
    this.bytes = bytes;
  }

  get isDone() {
    return this.at >= this.bytes.length;
  }

  byte() {
    return this.bytes[this.at++];
  }

  number() {
    const byte = this.byte();
    return byte < 128 ? byte : byte - 128 + 128 * this.number();
  }

  skip(numbers) {
    for (let left = numbers; left > 0; left--) this.number();
  }

  /** Reads a length-prefixed run of bytes. */
  part() {
    const length = this.number();
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
}

/** Skips an instruction's operands. Throws for an instruction that no interpreter has used so far. */
function skipOperands(reader, code) {
  const within = (from, to) => code >= from && code <= to;
  if (within(0x45, 0xc4) || [0x00, 0x01, 0x05, 0x0b, 0x0f, 0x19, 0x1a, 0x1b].includes(code)) return;
  if (within(0x02, 0x0d) || within(0x20, 0x26) || within(0x3f, 0x42) || code === 0x18) reader.skip(1);
  else if (within(0x28, 0x3e) || code === 0x11) reader.skip(2);
  else if (code === 0x0e) reader.skip(reader.number() + 1);
  else if (within(0x43, 0x44)) reader.at += code === 0x43 ? 4 : 8;
  else if (code === 0xfc) reader.skip({ 8: 2, 9: 1, 10: 2, 11: 1 }[reader.number()] ?? 0);
  else throw new Error(`unknown instruction 0x${code.toString(16)}`);
}

/**
 * The fuel costs, in proportion to run time; each must be below 64. Loops in large functions, such as an interpreter's
 * main loop, cost more because they do more per iteration.
 */
const costs = { loop: 1, loopOfLarge: 6, callOut: 60 };

/** Returns the bytecode for `fuel -= cost; if (fuel < 0) unreachable`. */
const charge = (fuel, cost) =>
  Buffer.from([0x23, ...fuel, 0x41, cost, 0x6b, 0x24, ...fuel, 0x23, ...fuel, 0x41, 0, 0x48, 0x04, 0x40, 0x00, 0x0b]);

function meteredFunction(body, fuel, imports) {
  const turn = body.length > 4_000 ? costs.loopOfLarge : costs.loop;
  const reader = new Reader(body);
  reader.skip(2 * reader.number());
  const parts = [];
  let from = 0;
  while (!reader.isDone) {
    const code = reader.byte();
    if (code !== 0x10) skipOperands(reader, code);
    const cost = code === 0x10 ? reader.number() < imports && costs.callOut : code === 0x03 && turn;
    if (!cost) continue;
    parts.push(body.subarray(from, reader.at), charge(fuel, cost));
    from = reader.at;
  }
  return sized(Buffer.concat([...parts, body.subarray(from)]));
}

/**
 * Returns a WebAssembly program with fuel counting added. The program must define globals of its own, and import none.
 */
export function metered(program) {
  const reader = new Reader(program.subarray(8));
  const parts = [program.subarray(0, 8)];
  let fuel;
  let imports = 0;
  while (!reader.isDone) {
    const id = reader.byte();
    let content = reader.part();
    const list = new Reader(content);
    const count = list.number();
    const withItem = (...item) => Buffer.from([...encoded(count + 1), ...list.bytes.subarray(list.at), ...item]);
    if (id === sections.import) imports = count;
    else if (id === sections.global) {
      fuel = encoded(count);
      // Appends the `fuel` global: (global (mut i32) (i32.const 0x7fffffff))
      content = withItem(0x7f, 1, 0x41, ...encoded(0x7fffffff), 0x0b);
    } else if (id === sections.export) content = withItem(...sized(Buffer.from('fuel')), 3, ...fuel);
    else if (id === sections.code) {
      const bodies = Array.from({ length: count }, () => meteredFunction(list.part(), fuel, imports));
      content = Buffer.concat([Buffer.from(encoded(count)), ...bodies]);
    }
    parts.push(Buffer.from([id]), sized(content));
  }
  return Buffer.concat(parts);
}
