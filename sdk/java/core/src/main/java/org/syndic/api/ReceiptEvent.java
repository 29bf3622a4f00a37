package org.syndic.api;

import com.fasterxml.jackson.databind.JsonNode;

/** An effect that postings do not show, such as a new hold. The OpenAPI type {@code EventDetail} describes it. */
public record ReceiptEvent(int instruction, JsonNode detail) { }
