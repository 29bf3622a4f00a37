import { useEffect } from 'preact/hooks';
import { type Load, useLoad } from '../../shared/hooks.ts';

/**
 * Like `useLoad`, but also loads again when `version` changes, such as the height. The earlier data stays on the
 * screen meanwhile, and a slow load is never abandoned for a newer one. `isFinal` ends the refreshing.
 */
export function useLive<Data>(
  load: () => Promise<Data>,
  inputs: unknown[],
  version: string,
  isFinal?: (data: Data) => boolean,
): Load<Data> {
  const found = useLoad(async () => ({ version, value: await load() }), inputs);
  const { data, error, reload } = found;
  const isOutdated = data !== undefined && data.version !== version && isFinal?.(data.value) !== true;
  const failedAt = error === undefined ? undefined : version;
  useEffect(() => {
    if (isOutdated || failedAt !== undefined) reload();
  }, [isOutdated, failedAt, data, reload]);
  return { ...found, data: data?.value };
}
