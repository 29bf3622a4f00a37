/** Whether the page is open inside a chat app. Such a browser has its own storage, and no passkeys. */
export const isChatBrowser = (): boolean => /MicroMessenger|AlipayClient|DingTalk|\bQQ\//i.test(navigator.userAgent);
