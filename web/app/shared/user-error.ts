/** An error whose message is already translated and can be shown as it is. */
export class UserError extends Error {}

/** A finding of the node that ends an action before its confirmation. */
export class FindingError extends UserError {
  constructor(
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}
