package org.hito.request;

import java.time.Instant;
import java.util.UUID;

/**
 * The answers of a request as they were put to the council.
 *
 * @param number counts the votes on one request, from 1
 * @param content the JSON text whose hash the council's item names
 */
record RequestPaper(UUID request, int number, UUID item, String content, Instant at) {

    static String path(UUID request, int number) {
        return "/requests/" + request + "/papers/" + number;
    }

    String path() {
        return path(request, number);
    }
}
