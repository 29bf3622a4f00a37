/** The lines of a key file. See docs/integrate/signing.md. */

export interface KeyFileFields {
  /** `ed25519:`, `p256:` or `sm2:` and the full key. */
  key: string;
  /** The first word of that line. */
  protection: string;
  secret: string;
}

export function keyFileFields(text: string): KeyFileFields | undefined {
  const pattern = /^syndic key 1\s+public: (\S+)\s+protection: (\w+).*\s+secret: (.*)(?:\r?\n\w+: .*)*$/;
  const [, key, protection, secret] = pattern.exec(text.trim()) ?? [];
  return key && protection && secret !== undefined ? { key, protection, secret } : undefined;
}
