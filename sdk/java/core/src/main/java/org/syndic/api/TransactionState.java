package org.syndic.api;

/** What a node knows about a transaction. Every state but {@code UNKNOWN} is final. */
public enum TransactionState { APPLIED, REFUSED, EXPIRED, UNKNOWN }
