/** The SM3 hash function (GB/T 32905-2016, ISO/IEC 10118-3). */

const INITIAL = [0x7380166f, 0x4914b2b9, 0x172442d7, 0xda8a0600, 0xa96f30bc, 0x163138aa, 0xe38dee4d, 0xb0fb0e4e];

type State = [number, number, number, number, number, number, number, number];

const rotate = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));
const permute = (word: number, one: number, other: number): number => word ^ rotate(word, one) ^ rotate(word, other);

function compress(state: State, block: DataView): State {
  const words: number[] = [];
  const word = (index: number): number => words[index] ?? 0;
  for (let j = 0; j < 68; j++) {
    words[j] =
      j < 16
        ? block.getInt32(4 * j)
        : permute(word(j - 16) ^ word(j - 9) ^ rotate(word(j - 3), 15), 15, 23) ^ rotate(word(j - 13), 7) ^ word(j - 6);
  }
  let [a, b, c, d, e, f, g, h] = state;
  for (let j = 0; j < 64; j++) {
    const ss1 = rotate(rotate(a, 12) + e + rotate(j < 16 ? 0x79cc4519 : 0x7a879d8a, j % 32), 7);
    const tt1 =
      (j < 16 ? a ^ b ^ c : (a & b) | (a & c) | (b & c)) + d + (ss1 ^ rotate(a, 12)) + (word(j) ^ word(j + 4));
    const tt2 = (j < 16 ? e ^ f ^ g : (e & f) | (~e & g)) + h + ss1 + word(j);
    [a, b, c, d, e, f, g, h] = [tt1 | 0, a, rotate(b, 9), c, permute(tt2, 9, 17), e, rotate(f, 19), g];
  }
  return [a, b, c, d, e, f, g, h].map((value, index) => value ^ (state[index] ?? 0)) as State;
}

export function sm3(message: Uint8Array): Uint8Array {
  const padded = new Uint8Array(Math.ceil((message.length + 9) / 64) * 64);
  padded.set(message);
  padded[message.length] = 0x80;
  new DataView(padded.buffer).setBigUint64(padded.length - 8, BigInt(message.length * 8));
  let state = INITIAL as State;
  for (let start = 0; start < padded.length; start += 64) state = compress(state, new DataView(padded.buffer, start));
  return Uint8Array.from(state.flatMap((word) => [word >> 24, word >> 16, word >> 8, word]));
}
