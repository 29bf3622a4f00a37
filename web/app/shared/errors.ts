import { ConnectionError, InputError, ProblemError } from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { refusalText, type Refusal } from './refusals.ts';
import { UserError } from './user-error.ts';

export { refusalText, UserError };

const t = defineMessages(
  {
    offline: 'No connection. Check your network and try again.',
    unauthenticated: 'You are not signed in, or this key or token no longer has access.',
    unexpected: (detail: string) => `Something went wrong (${detail}).`,
  },
  {
    offline: '网络连接失败，请检查网络后重试。',
    unauthenticated: '尚未登录，或当前密钥、令牌已无访问权限。',
    unexpected: (detail) => `出错了（${detail}）。`,
  },
);

/** The codes of the API's problems and of the SDK's input errors. */
const byCode = defineMessages<Record<string, string>>(
  {
    malformed: 'The request is not valid. Check what you entered.',
    duplicate: 'This was already submitted.',
    expired: 'The request expired before it reached the bank. Nothing was changed, so you can try again.',
    'too-far-ahead': "This device's clock is ahead. Correct it and try again.",
    'try-later': 'The service is busy. Try again in a moment.',
    'not-found': 'Not found.',
    'not-ready': 'The service is not ready yet. Try again in a moment.',
    'not-allowed': 'You do not have access to this.',
    failed: 'The service had an error. Try again later.',
    'account-format': 'This is not an account number. An example is AB11-1001.',
    'account-check-digits': 'This account number has a typing error. Check it again.',
    'amount-format': 'Enter an amount such as 12.50, without thousands separators.',
    'amount-decimals': 'The amount has too many decimal places.',
    'amount-too-large': 'The amount is too large.',
    encoding: 'A text is too long, or a number is out of range.',
    hex: 'This code or id is incomplete or has a wrong character.',
  },
  {
    malformed: '请求无效，请检查填写的内容。',
    duplicate: '该请求已提交，请勿重复操作。',
    expired: '请求已超时，未产生任何变动，可以重试。',
    'too-far-ahead': '本机时间过快，请校准后重试。',
    'try-later': '系统繁忙，请稍后再试。',
    'not-found': '未找到相关内容。',
    'not-ready': '服务尚未就绪，请稍后再试。',
    'not-allowed': '没有访问权限。',
    failed: '服务出现异常，请稍后再试。',
    'account-format': '账号格式不正确，示例：AB11-1001。',
    'account-check-digits': '账号输入有误，请核对。',
    'amount-format': '请输入正确的金额，如 12.50，不要带千位分隔符。',
    'amount-decimals': '金额的小数位数过多。',
    'amount-too-large': '金额过大。',
    encoding: '文字过长，或数值超出范围。',
    hex: '编号不完整或含有错误字符。',
  },
);

/** A transaction that the ledger refused. */
export class RefusalError extends Error {
  constructor(readonly refusal: Refusal) {
    super(refusal.message);
  }
}

/** A failure that is known only by its code, such as one that was stored before a reload. */
export class CodedError extends Error {
  constructor(readonly code: string) {
    super(code);
  }
}

function refusalOf(error: unknown): Refusal | undefined {
  if (error instanceof RefusalError || error instanceof ProblemError) return error.refusal;
  const isPlain = typeof error === 'object' && error !== null && !(error instanceof Error);
  return isPlain && 'code' in error && 'message' in error ? (error as Refusal) : undefined;
}

export function errorCode(error: unknown): string | undefined {
  const hasCode = error instanceof ProblemError || error instanceof InputError || error instanceof CodedError;
  return refusalOf(error)?.code ?? (hasCode ? error.code : undefined);
}

export const isNotFound = (error: unknown): boolean => error instanceof ProblemError && error.status === 404;
export const isOffline = (error: unknown): boolean => error instanceof ConnectionError;

/** Whether the same request may succeed in a moment. */
export const isTransient = (error: unknown): boolean =>
  isOffline(error) || (error instanceof ProblemError && (error.status === 429 || error.status >= 500));

/** Whether the node has refused a request, and would do so again. */
export const isRefused = (error: unknown): boolean => error instanceof ProblemError && !isTransient(error);

/** Explains any error in the current language. */
export function errorText(error: unknown): string {
  if (error instanceof UserError) return error.message;
  if (isOffline(error)) return t.offline;
  if (error instanceof ProblemError && error.status === 401) return t.unauthenticated;
  const refusal = refusalOf(error);
  if (refusal) return refusalText(refusal);
  const code = errorCode(error);
  return byCode[code ?? ''] ?? t.unexpected(code ?? (error instanceof Error ? error.message : String(error)));
}
