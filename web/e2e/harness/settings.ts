/** How many milliseconds an action or a wait may take. */
export const STEP_TIMEOUT = Number(process.env.SYNDIC_TIMEOUT || 60_000);

/** The directory for screenshots, if they are wanted. */
export const SCREENSHOTS = process.env.SYNDIC_SCREENSHOTS || undefined;
