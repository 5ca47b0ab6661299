package org.hito.request;

import java.time.Instant;
import java.util.UUID;

/**
 * An unchangeable copy of the form answers of a request (a run of a chamber-defined process), as they were submitted to
 * the council for a vote.
 *
 * @param number the sequence number of the vote on this request, from 1
 * @param content the JSON text; its hash is stored with the question put to the council
 */
record RequestDocument(UUID request, int number, UUID item, String content, Instant at) {

    static String path(UUID request, int number) {
        return "/requests/" + request + "/papers/" + number;
    }

    String path() {
        return path(request, number);
    }
}
