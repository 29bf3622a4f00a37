// Asks whether to make a payment that may repeat an earlier one. A double tap cannot both tick the box and confirm.
import { defineMessages } from '../i18n.ts';
import type { SimilarPaymentError } from '../similar.ts';
import { Text } from './content.tsx';
import { Notice } from './feedback.tsx';
import { Checkbox } from './form.tsx';

const t = defineMessages(
  { anyway: 'Pay anyway, even if it is a second payment' },
  { anyway: '即使重复付款，也要继续支付' },
);

interface Props {
  stop: SimilarPaymentError;
  /** The finding that the user has accepted. */
  accepted: string | undefined;
  onAccept: (finding: string | undefined) => void;
}

export function SimilarQuestion({ stop, accepted, onAccept }: Props) {
  return (
    <>
      <Notice tone="danger">
        <Text>{stop.message}</Text>
      </Notice>
      <Checkbox
        label={t.anyway}
        checked={accepted === stop.finding}
        onValue={(isTicked) => onAccept(isTicked ? stop.finding : undefined)}
      />
    </>
  );
}
