package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A list that is fetched page by page as it is iterated. Iteration throws {@link MissingHistoryException} if the node
 * lacks part of the list. To read what the node does have, use {@link #first} and {@link #after}.
 *
 * @param <T> the type of the items
 */
public final class Pages<T> implements Iterable<T> {
    private final Transport transport;
    private final Request request;
    private final String field;
    private final Class<T> type;

    Pages(Transport transport, Request request, String field, Class<T> type) {
        this.transport = transport;
        this.request = request;
        this.field = field;
        this.type = type;
    }

    /** Fetches the first page. */
    public Page<T> first() {
        return transport.read(request, this::page);
    }

    /** Fetches the page for the cursor {@link Page#next} of an earlier page. */
    public Page<T> after(String cursor) {
        return transport.read(request.with("after", cursor), this::page);
    }

    /** Returns the items as a lazy stream. */
    public Stream<T> stream() {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED), false);
    }

    @Override
    public Iterator<T> iterator() {
        return new Iterator<>() {
            private Page<T> page;
            private Iterator<T> items = Collections.emptyIterator();

            @Override
            public boolean hasNext() {
                while (!items.hasNext() && (page == null || page.next().isPresent())) {
                    Page<T> fetched = page == null ? first() : after(page.next().get());
                    if (fetched.missingThrough().isPresent()) {
                        throw new MissingHistoryException(fetched.missingThrough().get());
                    }
                    page = fetched;
                    items = page.items().iterator();
                }
                return items.hasNext();
            }

            @Override
            public T next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                return items.next();
            }
        };
    }

    private Page<T> page(JsonNode json) {
        return new Page<>(
                Json.list(json, field, type),
                Optional.ofNullable(json.path("next").textValue()),
                Optional.ofNullable(json.path("missing_through").textValue()).map(Long::valueOf));
    }
}
