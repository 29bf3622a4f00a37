package org.syndic.api;

import java.util.List;

/**
 * The result of a review. It is advice: a node admits a transaction whether or not it was reviewed.
 *
 * @param isComplete false if a check could not be made
 */
public record Review(List<Finding> findings, boolean isComplete) {
    /** Returns whether a finding says not to sign. */
    public boolean stops() {
        return findings.stream().anyMatch(Finding::stops);
    }
}
