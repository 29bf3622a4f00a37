import { useState } from 'preact/hooks';
import { type Input, useInput } from './fields.tsx';

/** An input that shows a suggestion, and follows it, until the user types. */
export function useSuggestion(suggested: string): Input {
  const input = useInput();
  const [isTyped, setTyped] = useState(false);
  const set = (text: string) => {
    setTyped(true);
    input.set(text);
  };
  return { ...input, text: isTyped ? input.text : suggested, set };
}
