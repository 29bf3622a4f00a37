// The recovery phrase: the key's 32-byte seed as the entropy of 24 BIP-39 words.
import { entropyToMnemonic, mnemonicToEntropy } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import { defineMessages } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    length: (found: number) => `A recovery phrase has 24 words, and this one has ${found}.`,
    unknown: (place: number, word: string) => `Word ${place}, “${word}”, is not a recovery word.`,
    checksum: 'A word is wrong or out of order. Check the phrase again.',
  },
  {
    length: (found) => `助记词应为 24 个单词，当前为 ${found} 个。`,
    unknown: (place, word) => `第 ${place} 个单词“${word}”不是有效的助记词。`,
    checksum: '助记词有误或顺序不对，请重新核对。',
  },
);

export const phraseOf = (seed: Uint8Array): string => entropyToMnemonic(seed, wordlist);

/** Ignores case, numbering and punctuation. */
export function seedOfPhrase(text: string): Uint8Array {
  const words = [
    ...(text
      .normalize('NFKC')
      .toLowerCase()
      .match(/\p{L}+/gu) ?? []),
  ];
  const unknown = words.find((word) => !wordlist.includes(word));
  if (unknown) throw new UserError(t.unknown(words.indexOf(unknown) + 1, unknown));
  if (words.length !== 24) throw new UserError(t.length(words.length));
  try {
    return mnemonicToEntropy(words.join(' '), wordlist);
  } catch {
    throw new UserError(t.checksum);
  }
}
