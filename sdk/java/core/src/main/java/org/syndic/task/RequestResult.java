package org.syndic.task;

import java.util.Optional;

/**
 * The result of asking a customer. Done means that the request exists, not that it is paid.
 *
 * @param request if it is done, the id to store with the order
 * @param link if it is done, the page to which you send the customer
 */
public record RequestResult(TaskResult result, Optional<String> request, Optional<String> link) {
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
