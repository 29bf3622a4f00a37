// The recovery phrase: the key's 32-byte seed as the entropy of 24 BIP-39 words, in English or Chinese.
import { entropyToMnemonic, mnemonicToEntropy } from '@scure/bip39';
import { wordlist as english } from '@scure/bip39/wordlists/english.js';
import { wordlist as chinese } from '@scure/bip39/wordlists/simplified-chinese.js';
import { defineMessages, type Language } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    length: (found: number) => `A recovery phrase has 24 words, and this one has ${found}.`,
    unknown: (place: number, word: string) => `Word ${place}, “${word}”, is not a recovery word.`,
    checksum: 'A word is wrong or out of order. Check the phrase again.',
  },
  {
    length: (found) => `助记词应为 24 个，当前为 ${found} 个。`,
    unknown: (place, word) => `第 ${place} 个“${word}”不是有效的助记词。`,
    checksum: '助记词有误或顺序不对，请重新核对。',
  },
);

export const phraseOf = (seed: Uint8Array, language: Language = 'en'): string =>
  entropyToMnemonic(seed, language === 'zh' ? chinese : english);

/** Ignores case, numbering and punctuation. A Chinese word is one character, so it needs no spaces. */
export function seedOfPhrase(text: string): Uint8Array {
  const words = [
    ...(text
      .normalize('NFKC')
      .toLowerCase()
      .match(/\p{Script=Han}|\p{L}+/gu) ?? []),
  ];
  const wordlist = /\p{Script=Han}/u.test(words[0] ?? '') ? chinese : english;
  const unknown = words.find((word) => !wordlist.includes(word));
  if (unknown) throw new UserError(t.unknown(words.indexOf(unknown) + 1, unknown));
  if (words.length !== 24) throw new UserError(t.length(words.length));
  try {
    return mnemonicToEntropy(words.join(' '), wordlist);
  } catch {
    throw new UserError(t.checksum);
  }
}
