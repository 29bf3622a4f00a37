package org.syndic.api;

import java.time.LocalDate;

/**
 * The dates of the dated keys that the ledger takes and remembers now. Both ends are inclusive, and in UTC.
 *
 * @param days for how many days after its date a key lasts
 */
public record KeyWindow(int days, LocalDate oldest, LocalDate newest) { }
