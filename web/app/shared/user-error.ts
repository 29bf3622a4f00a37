/** An error whose message is already translated and can be shown as it is. */
export class UserError extends Error {}
