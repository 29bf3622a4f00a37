interface Listed<T> {
  instructions: T[];
  all_instructions?: T[];
  instructions_v5?: T[];
  instructions_v6?: T[];
  instructions_v7?: T[];
}

/** The instructions of a transaction or an approval request. The older fields leave out those of newer protocols. */
export const instructionsOf = <T>(content: Listed<T> | undefined): T[] =>
  content?.instructions_v7 ??
  content?.instructions_v6 ??
  content?.instructions_v5 ??
  content?.all_instructions ??
  content?.instructions ??
  [];

/** The changes of a proposal, likewise. */
export const changesOf = <T>(proposal: { changes: T[]; all_changes?: T[]; changes_v7?: T[] }): T[] =>
  proposal.changes_v7 ?? proposal.all_changes ?? proposal.changes;
