/** ECDSA with P-256 and SHA-256, and SM2 with SM3 (GB/T 32918.2-2016), on the curve arithmetic of @noble/curves. */

import { mapHashToField } from '@noble/curves/abstract/modular.js';
import { weierstrass } from '@noble/curves/abstract/weierstrass.js';
import { p256 } from '@noble/curves/nist.js';
import { bytesToNumberBE, numberToBytesBE } from '@noble/curves/utils.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { randomBytes, utf8 } from '../bytes.js';
import { SCHEMES } from './scheme.js';
import { sm3 } from './sm3.js';

/** Secrets have 32 bytes, points are compressed, and signatures are `r` and `s` in 64 bytes. */
export interface Curve {
  isSecret(secret: Uint8Array): boolean;
  pointOf(secret: Uint8Array): Uint8Array;
  sign(message: Uint8Array, secret: Uint8Array): Uint8Array;
  verify(signature: Uint8Array, message: Uint8Array, point: Uint8Array): boolean;
}

const ecdsa = (): Curve => ({
  isSecret: (secret) => p256.utils.isValidSecretKey(secret),
  pointOf: (secret) => p256.getPublicKey(secret, true),
  sign: (message, secret) => p256.sign(message, secret, { extraEntropy: true }),
  verify: (signature, message, point) => p256.verify(signature, message, point, { lowS: false }),
});

const SM2_USER = '1234567812345678';
const field = (value: bigint): Uint8Array => numberToBytesBE(value, 32);

function sm2(): Curve {
  const { p, b } = SCHEMES.sm2;
  const n = 0xfffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123n;
  const Gx = 0x32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7n;
  const Gy = 0xbc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0n;
  const Point = weierstrass({ p, n, h: 1n, a: p - 3n, b, Gx, Gy });
  const { BASE, Fn } = Point;
  const digestOf = (message: Uint8Array, { x, y }: typeof BASE): bigint => {
    const user = concatBytes(Uint8Array.of(0, 8 * SM2_USER.length), utf8(SM2_USER));
    const identity = sm3(concatBytes(user, ...[p - 3n, b, Gx, Gy, x, y].map(field)));
    return bytesToNumberBE(sm3(concatBytes(identity, message)));
  };
  // The secret and the message enter each random scalar, so that a repeating generator does not reveal the key.
  const scalar = (message: Uint8Array, secret: Uint8Array, use: number): bigint =>
    bytesToNumberBE(mapHashToField(sha512(concatBytes(Uint8Array.of(use), secret, randomBytes(32), message)), n));
  return {
    isSecret: (secret) => bytesToNumberBE(secret) > 0n && bytesToNumberBE(secret) < n - 1n,
    pointOf: (secret) => BASE.multiply(bytesToNumberBE(secret)).toBytes(true),
    sign(message, secret) {
      const d = bytesToNumberBE(secret);
      const e = digestOf(message, BASE.multiply(d));
      for (;;) {
        const [k, blind] = [scalar(message, secret, 0), scalar(message, secret, 1)];
        const r = Fn.create(e + BASE.multiply(k).x);
        // The time of an inversion depends on its operand, which is therefore blinded.
        const inverse = Fn.mul(Fn.inv(Fn.mul(d + 1n, blind)), blind);
        const s = Fn.mul(inverse, Fn.sub(k, Fn.mul(r, d)));
        if (r !== 0n && r + k !== n && s !== 0n) return concatBytes(field(r), field(s));
      }
    },
    verify(signature, message, point) {
      const key = Point.fromBytes(point);
      const [r, s] = [bytesToNumberBE(signature.subarray(0, 32)), bytesToNumberBE(signature.subarray(32))];
      if (![r, s, Fn.add(r, s)].every((value) => Fn.isValidNot0(value))) return false;
      const sum = BASE.multiplyUnsafe(s).add(key.multiplyUnsafe(Fn.add(r, s)));
      return !sum.is0() && Fn.create(digestOf(message, key) + sum.x) === r;
    },
  };
}

const built: { p256?: Curve; sm2?: Curve } = {};

export const curveOf = (scheme: 'p256' | 'sm2'): Curve => (built[scheme] ??= scheme === 'p256' ? ecdsa() : sm2());
