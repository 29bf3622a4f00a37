package org.syndic.junit;

/** A fault that a {@link TestNetwork} can inject into submissions. */
public enum Fault {
    /** The node handles the request, and then breaks the connection. */
    LOSE_ANSWER,
    /** The node breaks the connection without handling the request. */
    LOSE_REQUEST,
    /** The node responds with status 503. */
    UNAVAILABLE,
    /** The node responds with status 429. */
    OVERLOADED
}
