package org.hito.platform;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * A request-scoped cache for data that a page reads repeatedly. It is active only for read-only requests, because a command
 * may change what it has read. Cached values are shared, so lists, sets and maps are returned unmodifiable.
 */
public final class RequestCache {

    private static final String READING = RequestCache.class.getName() + ".reading";

    private static final String WRITING = RequestCache.class.getName() + ".writing";
    private static final String SEPARATE = RequestCache.class.getName() + ".separate";
    private static final String CACHED = RequestCache.class.getName() + ".cached.";

    private RequestCache() {}

    /** Empties the cache, so that a request that reads in batches does not keep them all. */
    public static void clear() {
        RequestAttributes page = cachingRequest();
        if (page != null) {
            String prefix = prefix(page);
            Stream.of(page.getAttributeNames(RequestAttributes.SCOPE_REQUEST))
                    .filter(it -> it.startsWith(prefix))
                    .forEach(it -> page.removeAttribute(it, RequestAttributes.SCOPE_REQUEST));
        }
    }

    /** Caches repeated reads during this work as well. The work must not change anything. */
    public static <T> T during(Supplier<T> work) {
        RequestAttributes request = RequestContextHolder.currentRequestAttributes();
        request.setAttribute(READING, true, RequestAttributes.SCOPE_REQUEST);
        try {
            return work.get();
        } finally {
            request.removeAttribute(READING, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** Caches nothing during this work, which changes data although the request only reads. */
    public static <T> T suspended(Supplier<T> work) {
        RequestAttributes request = RequestContextHolder.currentRequestAttributes();
        request.setAttribute(WRITING, true, RequestAttributes.SCOPE_REQUEST);
        try {
            return work.get();
        } finally {
            request.removeAttribute(WRITING, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /**
     * Gives this work a cache of its own, which starts empty and which the page never sees. The work may write derived data,
     * but must not change what it reads.
     */
    public static <T> T separately(Supplier<T> work) {
        RequestAttributes request = readOnlyRequest();
        if (request == null) {
            return work.get();
        }
        request.setAttribute(SEPARATE, true, RequestAttributes.SCOPE_REQUEST);
        try {
            return suspended(work);
        } finally {
            clear();
            request.removeAttribute(SEPARATE, RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** @param of the cache key, which identifies the caller and the query; equal keys get the same result */
    @SuppressWarnings("unchecked")
    public static <T> T read(Record of, Supplier<T> source) {
        RequestAttributes page = cachingRequest();
        if (page == null) {
            return source.get();
        }
        Object known = page.getAttribute(name(page, of), RequestAttributes.SCOPE_REQUEST);
        if (known == null) {
            known = unmodifiable(source.get());
            page.setAttribute(name(page, of), known, RequestAttributes.SCOPE_REQUEST);
        }
        return (T) known;
    }

    /**
     * Reads several values at once, loading only those not yet cached by this method or by a {@link #read} of an optional.
     *
     * @param of creates the cache key of an id
     * @param id returns the id of a value
     */
    @SuppressWarnings("unchecked")
    public static <K, T> List<T> all(
            Collection<K> ids, Function<K, Record> of, Function<T, K> id, Function<Collection<K>, List<T>> source) {
        RequestAttributes page = cachingRequest();
        if (page == null) {
            return source.apply(ids);
        }
        List<T> all = new ArrayList<>();
        List<K> unknown = new ArrayList<>();
        for (K one : ids) {
            if (page.getAttribute(name(page, of.apply(one)), RequestAttributes.SCOPE_REQUEST)
                    instanceof Optional<?> known) {
                known.ifPresent(it -> all.add((T) it));
            } else {
                unknown.add(one);
            }
        }
        List<T> read = unknown.isEmpty() ? List.of() : source.apply(unknown);
        read.forEach(it -> page.setAttribute(
                name(page, of.apply(id.apply(it))), Optional.of(it), RequestAttributes.SCOPE_REQUEST));
        all.addAll(read);
        return all;
    }

    private static Object unmodifiable(Object answer) {
        if (answer instanceof List<?> list) {
            return Collections.unmodifiableList(list);
        }
        if (answer instanceof Set<?> set) {
            return Collections.unmodifiableSet(set);
        }
        return answer instanceof Map<?, ?> map ? Collections.unmodifiableMap(map) : answer;
    }

    private static String name(RequestAttributes page, Record of) {
        return prefix(page) + of.getClass().getName() + of + "@" + AsOfTime.read();
    }

    private static String prefix(RequestAttributes page) {
        return isSeparate(page) ? SEPARATE + "." : CACHED;
    }

    private static boolean isSeparate(RequestAttributes request) {
        return request instanceof ServletRequestAttributes servlet
                && servlet.getRequest().getAttribute(SEPARATE) != null;
    }

    private static @Nullable RequestAttributes cachingRequest() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request != null && isSeparate(request) ? request : readOnlyRequest();
    }

    /** Whether the cache is active, so that prefetching saves later queries. */
    public static boolean isOn() {
        return cachingRequest() != null;
    }

    /** Returns the current request if it is read-only, otherwise null. */
    public static @Nullable RequestAttributes readOnlyRequest() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes request
                        && request.getRequest().getAttribute(WRITING) == null
                        && (request.getRequest().getMethod().equals("GET")
                                || request.getRequest().getAttribute(READING) != null)
                ? request
                : null;
    }
}
