// Sends the journal to the bank while the till is open, and says what the bank lacks.
import { useEffect, useState } from 'preact/hooks';
import { errorText, isTransient } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Notice } from '../shared/ui/index.ts';
import { type CopyStatus, synchronize } from './bank-copy.ts';
import { journalChanges } from './journal.ts';
import type { Till } from './session.ts';

const t = defineMessages(
  {
    unsent: (count: number) =>
      `${count === 1 ? '1 record is' : `${count} records are`} not yet saved at the bank. ` +
      'You can go on selling, and the till keeps trying. Do not clear this browser’s data.',
    outage: 'The till’s records at the bank cannot be reached. Sales from other browsers may be missing.',
    local: 'This is another bank’s address, so only this browser has the till’s records. Do not clear its data.',
    partial: 'The bank’s servers do not share their records. Sales and refunds from other browsers may be missing.',
  },
  {
    unsent: (count) => `${count} 条记录尚未保存到银行。可以继续收银，收银台会自动重试。请勿清除浏览器数据。`,
    outage: '无法连接银行保存的收银记录，其他浏览器的订单可能缺失。',
    local: '此网址不属于本店的开户银行，收银记录仅保存在本浏览器中。请勿清除浏览器数据。',
    partial: '银行的各台服务器未共享记录，其他浏览器的订单和退款可能缺失。',
  },
);

const RETRY_AFTER = 3000;
const REFRESH_AFTER = 60_000;

/** Runs one synchronization at a time, also in a hidden tab. Returns the function that stops it. */
function keepSynchronized(till: Till, report: (status: CopyStatus) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let [isRunning, isStopped] = [false, false];
  const run = async (): Promise<void> => {
    if (isRunning || isStopped) return;
    isRunning = true;
    clearTimeout(timer);
    const changes = journalChanges.value;
    const status = await synchronize(till).catch((error: unknown) => ({ unsent: 0, isPartial: false, error }));
    isRunning = false;
    report(status);
    const pause = status.error !== undefined || status.unsent > 0 ? RETRY_AFTER : REFRESH_AFTER;
    timer = setTimeout(() => void run(), changes === journalChanges.value ? pause : 0);
  };
  const unsubscribe = journalChanges.subscribe(() => void run());
  void run();
  return () => {
    isStopped = true;
    unsubscribe();
  };
}

export function CopyNotice({ till, isSelling }: { till: Till; isSelling: boolean }) {
  const [{ unsent, isPartial, isLocal, error }, setStatus] = useState<CopyStatus>({ unsent: 0, isPartial: false });
  useEffect(() => keepSynchronized(till, setStatus), [till.signer.publicKey, till.otherTills.join()]);
  if (error !== undefined && unsent > 0) {
    return (
      <Notice tone="warning">
        {t.unsent(unsent)} {!isTransient(error) && errorText(error)}
      </Notice>
    );
  }
  if (isLocal && !isSelling) return <Notice>{t.local}</Notice>;
  if (isSelling || (error === undefined && !isPartial)) return null;
  return <Notice tone="warning">{error === undefined ? t.partial : t.outage}</Notice>;
}
