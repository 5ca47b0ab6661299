package org.hito.request;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.Ids;

/**
 * An unchangeable copy of the form answers of a request (a run of a chamber-defined process), as they were submitted to
 * the council for a vote.
 *
 * @param number the sequence number of the vote on this request, from 1
 * @param content the JSON text; its hash is stored with the question put to the council
 */
record RequestDocument(UUID request, int number, UUID item, String content, Instant at) {

    private static final Pattern PATH = Pattern.compile("/requests/([0-9a-f-]{36})/papers/([0-9]{1,9})");

    /** The request that a document's path belongs to. */
    static Optional<UUID> requestAt(String path) {
        Matcher parts = PATH.matcher(path);
        return parts.matches() ? Ids.find(parts.group(1)) : Optional.empty();
    }

    String path() {
        return path(request, number);
    }

    static String path(UUID request, int number) {
        return "/requests/" + request + "/papers/" + number;
    }
}
