import { type ComponentType, render } from 'preact';
import { useErrorBoundary, useLayoutEffect } from 'preact/hooks';
import { loadBrand, setTitle } from './brand.ts';
import { useObservable } from './hooks.ts';
import { currentLanguage } from './i18n.ts';
import { chainId, isConnected, watchConnection } from './ledger.ts';
import { BrandBar } from './ui/brand-bar.tsx';
import { ErrorNotice, Messages } from './ui/feedback.tsx';
import { Page } from './ui/page.tsx';

function Root({ App, title }: { App: ComponentType; title: () => string }) {
  const language = useObservable(currentLanguage);
  const [error] = useErrorBoundary((thrown) => console.error(thrown)) as [unknown, unknown];
  useLayoutEffect(() => {
    document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
    setTitle(title());
  }, [language, title]);
  return (
    <>
      <Messages />
      <BrandBar />
      {error ? (
        <Page title={title()}>
          <ErrorNotice error={error} onRetry={() => location.reload()} />
        </Page>
      ) : (
        <App />
      )}
    </>
  );
}

/** Starts a page. It renders again when the language changes. */
export function mount(App: ComponentType, title: () => string): void {
  const loadStatus = (): void => void chainId().catch(() => undefined);
  loadStatus();
  loadBrand();
  isConnected.subscribe((connected) => connected && loadStatus());
  watchConnection();
  render(<Root App={App} title={title} />, document.getElementById('app') ?? document.body);
}
