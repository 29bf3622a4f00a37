package org.syndic.task;

import java.util.Optional;

/**
 * The result of asking a customer. Done means that the request exists, not that it is paid.
 *
 * @param request if it is done, the id to store with the order
 * @param link if it is done, the page to which you send the customer
 * @param status that of the request; a repeated call that names no order can give a link that is no longer open
 */
public record RequestResult(
        TaskResult result, Optional<String> request, Optional<String> link, Optional<RequestOutcome.Status> status) {
    /** Creates a result without a status. */
    public RequestResult(TaskResult result, Optional<String> request, Optional<String> link) {
        this(result, request, link, Optional.empty());
    }

    /**
     * Returns this result.
     *
     * @throws TaskException unless it is done or already done
     */
    public RequestResult requireDone() {
        result.requireDone();
        return this;
    }
}
