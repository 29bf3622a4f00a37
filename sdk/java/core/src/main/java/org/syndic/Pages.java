package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    /** Throws if a page is not about the requested subject. */
    private final Consumer<JsonNode> check;

    record Position(Optional<String> next, Optional<Long> missingThrough) { }

    Pages(Transport transport, Request request, String field, Class<T> type, Consumer<JsonNode> check) {
        this.transport = transport;
        this.request = request;
        this.field = field;
        this.type = type;
        this.check = check;
    }

    /** Fetches the first page. */
    public Page<T> first() {
        return transport.read(request, this::page);
    }

    /** Fetches the page for the cursor {@link Page#next} of an earlier page. */
    public Page<T> after(String cursor) {
        return transport.read(request.with("after", cursor), json -> {
            Page<T> page = page(json);
            if (page.next().equals(Optional.of(cursor))) {
                throw new NoResponseException("the response repeats the cursor of the request");
            }
            return page;
        });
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

    /** Returns the first matching item. Missing history is an error only if there is none. */
    Optional<T> find(Predicate<T> isWanted) {
        return search(isWanted, true).stream().findFirst();
    }

    /** Returns all matching items. Missing history is an error only if there are none. */
    List<T> findAll(Predicate<T> isWanted) {
        return search(isWanted, false);
    }

    private List<T> search(Predicate<T> isWanted, boolean stopsAtFirst) {
        List<T> found = new ArrayList<>();
        Optional<Long> missing = Optional.empty();
        for (Page<T> page = first();; page = after(page.next().get())) {
            page.items().stream().filter(isWanted).forEach(found::add);
            missing = missing.or(page::missingThrough);
            if (page.next().isEmpty() || stopsAtFirst && !found.isEmpty()) {
                break;
            }
        }
        if (found.isEmpty() && missing.isPresent()) {
            throw new MissingHistoryException(missing.get());
        }
        return found;
    }

    private Page<T> page(JsonNode json) {
        check.accept(json);
        Position position = Json.convert(json, Position.class);
        return new Page<>(Json.list(json, field, type), position.next(), position.missingThrough());
    }
}
