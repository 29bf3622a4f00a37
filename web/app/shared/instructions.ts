interface Listed<T> {
  instructions: T[];
  all_instructions?: T[];
  instructions_v5?: T[];
  instructions_v6?: T[];
}

/** The instructions of a transaction or an approval request. The older fields leave out those of newer protocols. */
export const instructionsOf = <T>(content: Listed<T> | undefined): T[] =>
  content?.instructions_v6 ?? content?.instructions_v5 ?? content?.all_instructions ?? content?.instructions ?? [];
