package org.syndic;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list. A page can be empty without being the last.
 *
 * @param <T> the type of the items
 * @param next the cursor of the next page; empty on the last page
 * @param missingThrough set if the node lacks history: items up to this block height may be missing
 */
public record Page<T>(List<T> items, Optional<String> next, Optional<Long> missingThrough) { }
