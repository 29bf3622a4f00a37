/** The rules of the wire format. The generated codecs are combinations of these. */

import { utf8 } from './bytes.js';
import { InputError } from './errors.js';

export interface Codec<T> {
  write(output: number[], value: T): void;
  read(input: Input): T;
}

export interface Input {
  readonly bytes: Uint8Array;
  position: number;
}

const TEXT_CHARACTERS_MAX = 140;
/** An integer below this is one byte. This and the next three bytes announce 2, 4, 8 and 16 bytes. */
const FIRST_MARKER = 251;

export function invalid(message: string): never {
  throw new InputError('encoding', message);
}

export function encode<T>(codec: Codec<T>, value: T): Uint8Array<ArrayBuffer> {
  const output: number[] = [];
  codec.write(output, value);
  return Uint8Array.from(output);
}

/** Decodes exactly one value, and accepts only the bytes that `encode` returns for it. */
export function decode<T>(codec: Codec<T>, bytes: Uint8Array): T {
  const input = { bytes, position: 0 };
  const value = codec.read(input);
  if (input.position < bytes.length) invalid('bytes follow the value');
  return value;
}

function take(input: Input, length: number): Uint8Array {
  if (length > input.bytes.length - input.position) invalid('the bytes end before the value');
  return input.bytes.subarray(input.position, (input.position += length));
}

const readByte = (input: Input): number => input.bytes[input.position++] ?? invalid('the bytes end before the value');

/** The number of bytes that follow the marker in the shortest form of an integer. */
function widthOf(value: bigint): number {
  let width = 2;
  while (value >> BigInt(8 * width) > 0n) width *= 2;
  return width;
}

/** An unsigned integer below `limit`. */
export function integer(limit: bigint): Codec<bigint> {
  const checked = (value: unknown): bigint => {
    if (typeof value !== 'bigint') invalid('expected a bigint');
    return value >= 0n && value < limit ? value : invalid(`${value} is not between 0 and ${limit - 1n}`);
  };
  return {
    write(output, value) {
      if (checked(value) < FIRST_MARKER) {
        output.push(Number(value));
        return;
      }
      const width = widthOf(value);
      output.push(FIRST_MARKER - 1 + Math.round(Math.log2(width)));
      for (let index = 0; index < width; index++) output.push(Number((value >> BigInt(8 * index)) & 255n));
    },
    read(input) {
      const first = readByte(input);
      if (first < FIRST_MARKER) return checked(BigInt(first));
      const width = 2 << (first - FIRST_MARKER);
      const value = take(input, width).reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
      if (value < FIRST_MARKER || widthOf(value) !== width) invalid('an integer is not in its shortest form');
      return checked(value);
    },
  };
}

/** A codec for another representation of the same bytes. */
export function mapped<Wire, T>(codec: Codec<Wire>, toWire: (value: T) => Wire, fromWire: (wire: Wire) => T): Codec<T> {
  return {
    write(output, value) {
      codec.write(output, toWire(value));
    },
    read: (input) => fromWire(codec.read(input)),
  };
}

/** A codec that calls `check` with each value that it writes or reads. */
export function constrained<T>(codec: Codec<T>, check: (value: T) => void): Codec<T> {
  const checked = (value: T): T => {
    check(value);
    return value;
  };
  return mapped(codec, checked, checked);
}

/** Builds a codec on first use, so that definitions can be in any order and unused ones cost nothing. */
export function lazy<T>(build: () => Codec<unknown>): Codec<T> {
  let codec: Codec<unknown> | undefined;
  return {
    write(output, value) {
      (codec ??= build()).write(output, value);
    },
    read: (input) => (codec ??= build()).read(input) as T,
  };
}

const whole = (value: number): number => (Number.isInteger(value) ? value : invalid('expected an integer'));
const small = (limit: bigint): Codec<number> => mapped(integer(limit), (value: number) => BigInt(whole(value)), Number);

export const u8: Codec<number> = {
  write(output, value) {
    output.push(whole(value) >= 0 && value < 256 ? value : invalid(`${value} is not between 0 and 255`));
  },
  read: readByte,
};
export const u16 = /* @__PURE__ */ small(0x1_0000n);
export const u32 = /* @__PURE__ */ small(0x1_0000_0000n);
export const u64 = /* @__PURE__ */ integer(0x1_0000_0000_0000_0000n);

/** Zigzag encoding. */
export const i16 = /* @__PURE__ */ mapped(
  u16,
  (value: number) => (whole(value) < 0 ? -2 * value - 1 : 2 * value),
  (wire) => (wire % 2 === 1 ? -(wire + 1) / 2 : wire / 2),
);

export const bool = /* @__PURE__ */ mapped<number, boolean>(
  u8,
  (value: unknown) => (typeof value === 'boolean' ? Number(value) : invalid('expected a boolean')),
  (byte) => (byte < 2 ? byte === 1 : invalid('a boolean or option must begin with 0 or 1')),
);

export function fixed(length: number): Codec<Uint8Array> {
  return {
    write(output, value) {
      if (!ArrayBuffer.isView(value) || value.length !== length) invalid(`expected ${length} bytes`);
      for (const byte of value) output.push(byte);
    },
    read: (input) => new Uint8Array(take(input, length)),
  };
}

function lengthUpTo(max: number, unit: string): Codec<number> {
  return constrained(u32, (length) => {
    if (length > max) invalid(`${length} ${unit}, but at most ${max} are allowed`);
  });
}

export function bytes(max: number): Codec<Uint8Array> {
  const length = lengthUpTo(max, 'bytes');
  return {
    write(output, value) {
      length.write(output, value.length);
      fixed(value.length).write(output, value);
    },
    read: (input) => fixed(length.read(input)).read(input),
  };
}

function checkedText(value: unknown): string {
  if (typeof value !== 'string') invalid('expected a string');
  if (/[\p{Cc}\p{Cs}]/u.test(value)) invalid('a text cannot contain control characters or unpaired surrogates');
  if (Array.from(value).length > TEXT_CHARACTERS_MAX) invalid(`a text has at most ${TEXT_CHARACTERS_MAX} characters`);
  return value;
}

function fromUtf8(encoded: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(encoded);
  } catch {
    return invalid('a text is not valid UTF-8');
  }
}

export const text = (max: number): Codec<string> =>
  mapped(
    bytes(max),
    (value: string) => utf8(checkedText(value)),
    (encoded) => checkedText(fromUtf8(encoded)),
  );

export function list<T>(max: number, element: Codec<T>): Codec<readonly T[]> {
  const length = lengthUpTo(max, 'elements');
  return {
    write(output, values) {
      length.write(output, values.length);
      for (const value of values) element.write(output, value);
    },
    read(input) {
      const values = [];
      for (let left = length.read(input); left > 0; left--) values.push(element.read(input));
      return values;
    },
  };
}

export const nonEmpty = <T>(codec: Codec<readonly T[]>): Codec<readonly T[]> =>
  constrained(codec, (values) => {
    if (values.length === 0) invalid('the list cannot be empty');
  });

export function option<T>(codec: Codec<T>): Codec<T | undefined> {
  return {
    write(output, value) {
      const isPresent = value !== undefined && value !== null;
      bool.write(output, isPresent);
      if (isPresent) codec.write(output, value);
    },
    read: (input) => (bool.read(input) ? codec.read(input) : undefined),
  };
}

export function tuple<T extends readonly unknown[]>(...members: { [K in keyof T]: Codec<T[K]> }): Codec<Readonly<T>> {
  return {
    write(output, values) {
      members.forEach((member, index) => {
        member.write(output, values[index]);
      });
    },
    read: (input) => members.map((member) => member.read(input)) as unknown as T,
  };
}

/** A version byte. It has no property in the decoded value. */
export const version = (expected: number): Codec<undefined> =>
  mapped<number, undefined>(
    u8,
    () => expected,
    (found) => (found === expected ? undefined : invalid(`unknown format version ${found}`)),
  );

type Fields = Record<string, unknown>;

export function struct(fields: Record<string, Codec<unknown>>): Codec<Fields> {
  const entries = Object.entries(fields);
  return {
    write(output, value: Fields | undefined) {
      for (const [name, codec] of entries) {
        try {
          codec.write(output, value?.[name]);
        } catch (error) {
          throw error instanceof InputError ? new InputError(error.code, `${name}: ${error.message}`) : error;
        }
      }
    },
    read(input) {
      const value: Fields = {};
      for (const [name, codec] of entries) {
        const field = codec.read(input);
        if (field !== undefined) value[name] = field;
      }
      return value;
    },
  };
}

/** An enum without fields, as the names of its variants. Their tags are consecutive. */
export function names(variants: readonly string[], firstTag = 0): Codec<string> {
  const tags = new Map(variants.map((name, index) => [name, firstTag + index]));
  return mapped(
    u32,
    (name: string) => tags.get(name) ?? invalid(`unknown variant ${name}`),
    (tag) => variants[tag - firstTag] ?? invalid(`unknown tag ${tag}`),
  );
}

/** An enum whose values have the variant's name in `type`, beside the variant's fields. */
export function union(variants: Record<string, Codec<object> | null>, firstTag = 0): Codec<{ type: string }> {
  const type = names(Object.keys(variants), firstTag);
  return {
    write(output, value: { type: string } | undefined) {
      if (typeof value?.type !== 'string') invalid('expected an object with a type');
      type.write(output, value.type);
      variants[value.type]?.write(output, value);
    },
    read(input) {
      const name = type.read(input);
      return { type: name, ...variants[name]?.read(input) };
    },
  };
}
