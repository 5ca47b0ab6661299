package org.hito.command;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.platform.text.CanonicalJson;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import tools.jackson.databind.json.JsonMapper;

/** Checks the {@code If-Match} header of the current request and sets the {@code ETag} header of its response. */
@Component
public class EntityTags {

    private static final int LENGTH = 32;

    /** A proxy that compresses a response weakens its tag or adds a suffix such as {@code -gzip}. Some clients drop the quotes. */
    private static final Pattern SENT_TAG = Pattern.compile("(?:W/)?\"?([0-9a-f]{" + LENGTH + "})(?:-+\\w+)?\"?");

    private final EditLock lock;
    private final JsonMapper json;

    EntityTags(EditLock lock, JsonMapper json) {
        this.lock = lock;
        this.json = json;
    }

    /**
     * Guards a write that {@link Commands} cannot guard. Call it inside the write's transaction. In any request other than a PUT or
     * PATCH it only writes.
     *
     * @param write returns the new state
     */
    public void replace(Target target, Supplier<@Nullable Object> state, Supplier<Object> write) {
        if (isConditional()) {
            lock.acquire(target);
            requireMatch(state.get());
        }
        Object written = write.get();
        if (replacing().isPresent()) {
            sendOnCommit(written);
        }
    }

    /** Checks {@code If-Match} in a request of any method, if it has one. The caller holds the record's lock. */
    public void requireMatchIfSent(Supplier<Object> state) {
        if (!ifMatch().isEmpty()) {
            requireMatch(state.get());
        }
    }

    /** Whether {@code If-Match} names a version, which {@code *} does not. */
    public boolean namesVersion() {
        return ifMatch().stream().anyMatch(it -> !it.strip().equals("*"));
    }

    /** Sends the tag of this state, which {@link Versioned#state} describes. */
    public void send(@Nullable Object state) {
        if (state != null) {
            response().ifPresent(it -> it.setHeader(HttpHeaders.ETAG, "\"" + hash(state) + "\""));
        }
    }

    void sendOnCommit(@Nullable Object state) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                send(state);
            }
        });
    }

    boolean isSent() {
        return response().filter(it -> it.containsHeader(HttpHeaders.ETAG)).isPresent();
    }

    boolean isConditional() {
        return replacing().isPresent() && !ifMatch().isEmpty();
    }

    void requireMatch(@Nullable Object state) {
        if (state == null || !matches(String.join(",", ifMatch()), hash(state))) {
            throw new PreconditionFailed();
        }
    }

    static boolean matches(String header, String hash) {
        return header.strip().equals("*")
                || Stream.of(header.split(",", -1))
                        .map(it -> SENT_TAG.matcher(it.strip()))
                        .anyMatch(it -> it.matches() && it.group(1).equals(hash));
    }

    private String hash(Object state) {
        return DigestUtils.sha256Hex(CanonicalJson.of(json.valueToTree(List.of(state))))
                .substring(0, LENGTH);
    }

    private static List<String> ifMatch() {
        return exchange()
                .<List<String>>map(it -> Collections.list(it.getRequest().getHeaders(HttpHeaders.IF_MATCH)))
                .orElse(List.of());
    }

    private static Optional<HttpServletRequest> replacing() {
        return exchange()
                .map(ServletRequestAttributes::getRequest)
                .filter(it -> "PUT".equals(it.getMethod()) || "PATCH".equals(it.getMethod()));
    }

    private static Optional<HttpServletResponse> response() {
        return exchange().map(ServletRequestAttributes::getResponse);
    }

    private static Optional<ServletRequestAttributes> exchange() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                ? Optional.of(current)
                : Optional.empty();
    }
}
