import { Observable } from './observable.ts';

export type Language = 'en' | 'zh';

const PREFERENCE = 'syndic.language';
const preferred: readonly string[] = typeof navigator === 'undefined' ? [] : navigator.languages;

function initialLanguage(): Language {
  try {
    const chosen = localStorage.getItem(PREFERENCE);
    if (chosen === 'en' || chosen === 'zh') return chosen;
  } catch {
    // Storage is blocked, so the browser's language decides.
  }
  return preferred.find((tag) => /^(en|zh)\b/i.test(tag))?.startsWith('zh') ? 'zh' : 'en';
}

export const currentLanguage = new Observable(initialLanguage());

export const language = (): Language => currentLanguage.value;

/** The locale for numbers and dates. English follows the visitor's region. */
export const locale = (): string =>
  language() === 'zh' ? 'zh-CN' : (preferred.find((tag) => /^en-[A-Z]{2}$/.test(tag)) ?? 'en');

export function setLanguage(chosen: Language): void {
  currentLanguage.set(chosen);
  try {
    localStorage.setItem(PREFERENCE, chosen);
  } catch {
    // The choice then lasts until the page is closed.
  }
}

/** Returns messages that are always in the current language. Both languages need the same keys and parameters. */
export function defineMessages<T extends object>(en: T, zh: NoInfer<T>): Readonly<T> {
  const messages = {} as T;
  for (const key of Object.keys(en) as (keyof T)[]) {
    Object.defineProperty(messages, key, { enumerable: true, get: () => (language() === 'zh' ? zh : en)[key] });
  }
  return messages;
}

export const common = defineMessages(
  {
    back: 'Back',
    cancel: 'Cancel',
    close: 'Close',
    confirm: 'Confirm',
    copy: 'Copy',
    copied: 'Copied',
    done: 'Done',
    download: 'Download',
    loading: 'Loading…',
    more: 'Show more',
    next: 'Next',
    print: 'Print',
    retry: 'Try again',
    save: 'Save',
    share: 'Share',
  },
  {
    back: '返回',
    cancel: '取消',
    close: '关闭',
    confirm: '确认',
    copy: '复制',
    copied: '已复制',
    done: '完成',
    download: '下载',
    loading: '加载中…',
    more: '查看更多',
    next: '下一步',
    print: '打印',
    retry: '重试',
    save: '保存',
    share: '分享',
  },
);
