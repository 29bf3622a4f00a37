/** Codecs of the wire types that this SDK represents by their usual text. */

import { INSTITUTION, accountId, parseAccount } from './account-id.js';
import { fromHex, toHex } from './bytes.js';
import { type Codec, constrained, fixed, integer, invalid, lazy, mapped, text, tuple, u8, u32 } from './codec.js';
import { publicKeyOf } from './keys/scheme.js';

const code = (pattern: RegExp, expected: string): Codec<string> =>
  constrained(text(12), (value) => {
    if (!pattern.test(value)) invalid(`expected ${expected}`);
  });

export const institution = /* @__PURE__ */ code(INSTITUTION, 'an institution code of 2 to 8 capital letters');

export const asset = /* @__PURE__ */ code(
  /^[A-Z][A-Z0-9]{1,11}$/,
  'an asset code of 2 to 12 capital letters or digits that starts with a letter',
);

export const accountNumber = /* @__PURE__ */ integer(100_000_000_000_000_000_000n);

export const account = /* @__PURE__ */ lazy<string>(() =>
  mapped(
    tuple(institution, accountNumber),
    (value: string) => {
      const parts = parseAccount(value);
      return [parts.institution, parts.number] as const;
    },
    (parts) => accountId(...parts),
  ),
);

/** An account or an institution. Only an account has a hyphen. */
export const actor: Codec<string> = {
  write(output, value) {
    const isAccount = /-/.test(value);
    u32.write(output, isAccount ? 0 : 1);
    (isAccount ? account : institution).write(output, value);
  },
  read: (input) => ([account, institution][u32.read(input)] ?? invalid('unknown kind of actor')).read(input),
};

export const digest = /* @__PURE__ */ lazy<string>(() => mapped(fixed(32), fromHex, toHex));

const SCHEME = 'ed25519:';

const ed25519 = (length: number): Codec<string> =>
  mapped(
    tuple(u32, fixed(length)),
    (value: string) => [0, ed25519Bytes(value)] as const,
    ([tag, bytes]) => (tag === 0 ? ed25519Text(bytes) : invalid('unknown signature scheme')),
  );

/** The text of a public key or signature. */
export const ed25519Text = (bytes: Uint8Array): string => SCHEME + toHex(bytes);

export const ed25519Bytes = (value: string): Uint8Array =>
  /^ed25519:[0-9a-f]+$/.test(value)
    ? fromHex(value.slice(SCHEME.length))
    : invalid('expected ed25519: followed by lower-case hexadecimal digits');

/** A `p256:` or `sm2:` key is written as its fingerprint. */
export const publicKey = /* @__PURE__ */ lazy<string>(() => mapped(ed25519(32), publicKeyOf, String));
export const signature = /* @__PURE__ */ ed25519(64);

/** The id of the payment, offer, auction or request that an instruction made. Instructions count from 0. */
export const paymentId = (transaction: string, instruction: number): string => `${transaction}:${instruction}`;

export const payment = /* @__PURE__ */ lazy<string>(() =>
  mapped(
    tuple(digest, u8),
    (value: string) => {
      const [, transaction, instruction] = /^(\w{64}):(\d{1,3})$/.exec(value) ?? [];
      return [transaction ?? invalid('expected TRANSACTION:INDEX'), Number(instruction)] as const;
    },
    (parts) => paymentId(...parts),
  ),
);
