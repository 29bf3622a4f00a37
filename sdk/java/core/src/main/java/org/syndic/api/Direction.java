package org.syndic.api;

/** Whether funds were added to an account or taken from it. */
public enum Direction { CREDIT, DEBIT }
