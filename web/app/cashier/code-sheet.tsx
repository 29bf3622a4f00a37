// Asks for a code that is only read, and never charged: by camera, by a keyboard scanner or by hand.
import { useState } from 'preact/hooks';
import { useAction } from '../shared/hooks.ts';
import { Button, ErrorNotice, Field, Form, Sheet } from '../shared/ui/index.ts';
import { Scanner } from '../shared/ui/scanner.tsx';
import { useKeyboardScanner } from './keyboard-scanner.ts';
import { words } from './words.ts';

interface CodeSheetProps {
  title: string;
  label: string;
  hint: string;
  confirm: string;
  /** The sheet shows what this throws. */
  onCode: (text: string) => unknown;
  onClose: () => void;
}

export function CodeSheet({ title, label, hint, confirm, onCode, onClose }: CodeSheetProps) {
  const [text, setText] = useState('');
  const [hasCamera, setCamera] = useState(false);
  const read = useAction((given: string) => onCode(given.trim()));
  useKeyboardScanner(read.run);
  return (
    <Sheet title={title} onClose={onClose}>
      {hasCamera ? (
        <Scanner onScan={read.run} />
      ) : (
        <Button kind="secondary" icon="scan" block onClick={() => setCamera(true)}>
          {words.camera}
        </Button>
      )}
      <Form onSubmit={() => read.run(text)}>
        <Field
          label={label}
          hint={hint}
          autocapitalize="characters"
          spellcheck={false}
          value={text}
          onValue={setText}
        />
        <ErrorNotice error={read.error} />
        <Button type="submit" block busy={read.busy}>
          {confirm}
        </Button>
      </Form>
    </Sheet>
  );
}
