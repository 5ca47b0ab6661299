package org.hito.request;

import java.time.Instant;
import java.util.UUID;

/**
 * The frozen answers of a request, as submitted to the council.
 *
 * @param number the sequence number of the vote on this request, from 1
 * @param content the JSON text whose hash the council's matter records
 */
record RequestDocument(UUID request, int number, UUID item, String content, Instant at) {

    static String path(UUID request, int number) {
        return "/requests/" + request + "/papers/" + number;
    }

    String path() {
        return path(request, number);
    }
}
